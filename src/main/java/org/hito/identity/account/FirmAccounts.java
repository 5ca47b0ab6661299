package org.hito.identity.account;

import java.time.Clock;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.identity.DemoProfile;
import org.hito.identity.FirmNames;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.PersonView;
import org.hito.identity.person.AccessReopened;
import org.hito.identity.person.AccountAddresses;
import org.hito.identity.person.RequestPersonCache;
import org.hito.identity.token.Tokens;
import org.hito.platform.problem.NotFound;
import org.hito.platform.text.NameNormaliser;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Opens and closes the accounts of firm users, which have no roles and see only their own firm. The caller checks the
 * permission. The audit log identifies them by a username derived from the firm's name, so that the person can be erased.
 */
@Component
public class FirmAccounts {

    private final PersonRepository people;
    private final UsernameGenerator usernames;
    private final PasswordChange passwords;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final RequestPersonCache request;
    private final AuditLog auditLog;
    private final Clock clock;
    private final DemoProfile demo;
    private final ApplicationEventPublisher events;
    private final AccountAddresses addresses;

    FirmAccounts(
            PersonRepository people,
            UsernameGenerator usernames,
            PasswordChange passwords,
            OpenSessions sessions,
            Tokens tokens,
            RequestPersonCache request,
            AuditLog auditLog,
            Clock clock,
            DemoProfile demo,
            ApplicationEventPublisher events,
            AccountAddresses addresses) {
        this.people = people;
        this.usernames = usernames;
        this.passwords = passwords;
        this.sessions = sessions;
        this.tokens = tokens;
        this.request = request;
        this.auditLog = auditLog;
        this.clock = clock;
        this.demo = demo;
        this.events = events;
        this.addresses = addresses;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public UUID open(FirmNames.Firm firm, String displayName, String email) {
        addresses.requireFree(email);
        String username = usernames.of(NameNormaliser.withoutLegalForm(firm.name()), "firm");
        Person person = new Person(
                UUID.randomUUID(), username, displayName, email, null, true, demo.on(), clock.instant(), null);
        person.organisation = firm.id();
        people.save(person);
        auditLog.record(PeopleRegister.createdEntry(IdentityAuditEvents.FIRM_ACCOUNT_OPENED, person)
                .with("firm", firm.name()));
        return person.id;
    }

    /** Creates a one-time link for setting a password. Reopens the account if it was closed. */
    @Transactional(propagation = Propagation.MANDATORY)
    public PasswordChange.Link link(UUID id) {
        Person person = person(id).requireEditable();
        if (!person.enabled) {
            addresses.requireFree(person.email);
            person.enabled = true;
            people.save(person);
            events.publishEvent(new AccessReopened(id));
            auditLog.record(PeopleRegister.entry(IdentityAuditEvents.PERSON_ENABLED, person));
        }
        return passwords.link(id);
    }

    /** Closes the account, and ends its sessions, tokens and password links at once. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void close(UUID id) {
        Person person = person(id);
        if (person.enabled) {
            person.enabled = false;
            people.save(person);
            tokens.revokeAll(id);
            passwords.dropLinks(id);
            sessions.endAll(person.username);
            request.forget(id);
            auditLog.record(PeopleRegister.entry(IdentityAuditEvents.PERSON_DISABLED, person));
        }
    }

    /** Closes the account and permanently erases its personal data. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void erase(UUID id) {
        close(id);
        Person person = person(id);
        person.displayName = person.username;
        person.email = null;
        person.passwordHash = null;
        people.save(person);
        people.deleteExternalAccounts(id);
    }

    /** Closes the account of a person who declines an invitation link. */
    @Transactional
    public void decline(String token) {
        PersonView person = passwords
                .ofLink(token)
                .filter(it -> it.organisation() != null)
                .orElseThrow(() -> new NotFound("problem.password-link-gone"));
        close(person.id());
        events.publishEvent(new AccountDeclined(person.id()));
    }

    private Person person(UUID id) {
        return people.findById(id)
                .filter(it -> it.organisation != null)
                .orElseThrow(() -> new NotFound("problem.person-not-found"));
    }
}
