package org.hito.identity.provider;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.NewCredentials;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.account.AccountProvisioning;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Maps a sign-in at an identity provider to a Hito user: the person who linked that account, or a new one if a role rule
 * admits them. A matching mail address alone identifies nobody.
 */
@Component("arrivalsFromElsewhere")
public class ExternalSignIn {

    private static final Logger LOG = LoggerFactory.getLogger(ExternalSignIn.class);

    private final LinkedAccountTable accounts;
    private final RoleRules rules;
    private final AccountProvisioning provisioning;
    private final Newcomers newcomers;
    private final IdentityProviders identityProviders;
    private final People people;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final NewCredentials credentials;

    ExternalSignIn(
            LinkedAccountTable accounts,
            RoleRules rules,
            AccountProvisioning provisioning,
            Newcomers newcomers,
            IdentityProviders identityProviders,
            People people,
            CurrentUser currentUser,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            NewCredentials credentials) {
        this.accounts = accounts;
        this.rules = rules;
        this.provisioning = provisioning;
        this.newcomers = newcomers;
        this.identityProviders = identityProviders;
        this.people = people;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.events = events;
        this.credentials = credentials;
    }

    /**
     * Returns the person with up-to-date roles, or empty if the account has no access. A disabled person is returned as
     * disabled.
     */
    @Transactional
    public Optional<PersonView> of(VerifiedAccount account) {
        Optional<LinkedAccountTable.LinkedAccount> known = accounts.of(account);
        if (known.isEmpty() && !rules.admits(account)) {
            if (lacksGroups(account)) {
                LOG.warn(
                        "Sign-in provider {} omitted the groups of a new user who is in too many groups, so no role rule admitted them. An administrator can admit them at /newcomers.",
                        identityProviders.name(account.provider()));
            }
            newcomers.recordAttempt(account);
            return Optional.empty();
        }
        UUID person = known.map(LinkedAccountTable.LinkedAccount::person).orElseGet(() -> createPerson(account));
        if (known.isPresent() && !person(person).enabled()) {
            return Optional.of(person(person));
        }
        syncRoles(
                person,
                known.map(LinkedAccountTable.LinkedAccount::id).orElseGet(() -> accounts.add(person, account)),
                account);
        newcomers.remove(account);
        return Optional.of(person(person));
    }

    /** Links the external account, so that the person can also sign in with it. */
    @Transactional
    public PersonView link(UUID person, VerifiedAccount account) {
        Optional<LinkedAccountTable.LinkedAccount> known = accounts.of(account);
        if (known.filter(it -> !it.person().equals(person)).isPresent()) {
            throw new StateConflict(
                    "problem.account-of-another", account.label(), identityProviders.name(account.provider()));
        }
        if (known.isEmpty()) {
            currentUser.as(
                    ActingUser.person(person),
                    () -> record(IdentityAuditEvents.ACCOUNT_JOINED, person, account.provider()));
            newcomers.remove(account);
            // A person who accepts an invitation is not signed in yet, and has no other credential.
            if (person.equals(currentUser.get().person())) {
                credentials.announce(
                        person,
                        "identity.elsewhere.letter",
                        identityProviders.name(account.provider()),
                        MyAccounts.PAGE);
            }
        }
        syncRoles(
                person,
                known.map(LinkedAccountTable.LinkedAccount::id).orElseGet(() -> accounts.add(person, account)),
                account);
        events.publishEvent(new AccountLinked(person));
        return person(person);
    }

    private UUID createPerson(VerifiedAccount account) {
        PersonView person = provisioning.open(account.username(), account.displayName(), account.email());
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.PERSON_CAME)
                .with("person", person.id().toString())
                .with("name", person.displayName())
                .with("username", person.username())
                .with("provider", identityProviders.name(account.provider())));
        return person.id();
    }

    private void syncRoles(UUID person, UUID joined, VerifiedAccount account) {
        boolean overage = lacksGroups(account);
        accounts.recordUse(joined, account, overage);
        if (overage) {
            LOG.warn(
                    "Sign-in provider {} omitted the groups of user {}, who is in too many groups, so their roles stay unchanged. See /setup-warnings.",
                    identityProviders.name(account.provider()),
                    person(person).username());
            return;
        }
        Map<Role, String> before = accounts.roles(joined);
        Map<Role, String> now = rules.roles(account);
        Map<Role, String> held = currentUser.as(ActingUser.PROCESS, () -> provisioning.syncRoles(person, before, now));
        if (!held.equals(before)) {
            accounts.storeRoles(joined, held);
        }
    }

    /** Missing groups must not be read as membership of no group, which would take the person's roles away. */
    private boolean lacksGroups(VerifiedAccount account) {
        return account.hasGroupOverage() && rules.usesGroups(account.provider());
    }

    private PersonView person(UUID id) {
        return people.find(id).orElseThrow(() -> new NotFound("problem.person-not-found"));
    }

    private boolean record(String event, UUID person, String provider) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person.toString())
                .with("provider", identityProviders.name(provider)));
        return true;
    }
}
