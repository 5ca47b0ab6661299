package org.hito.identity.passkey;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.IdentityCheck;
import org.hito.identity.IdentityCheckSource;
import org.hito.identity.NewCredentials;
import org.hito.identity.PasskeyRule;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.signin.SecondFactor;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.security.web.webauthn.api.AuthenticatorAssertionResponse;
import org.springframework.security.web.webauthn.api.AuthenticatorAttestationResponse;
import org.springframework.security.web.webauthn.api.PublicKeyCredential;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialCreationOptions;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialRequestOptions;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Manages people's passkeys and decides who must use one. */
@Component("passkeys")
public class Passkeys implements SecondFactor, IdentityCheckSource {

    public static final String PAGE = "/me/passkeys";
    public static final String CHECK = "/me/passkey-check";

    private static final int LONGEST_LABEL = 60;
    private static final Set<Role> BOUND = Set.of(Role.ADMINISTRATOR, Role.SECRETARY, Role.AUDITOR);

    private final PasskeyTable table;
    private final WebAuthnCeremony webAuthnCeremony;
    private final PasskeyRule rule;
    private final People people;
    private final ObjectProvider<SeatsOfPerson> seats;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final NewCredentials credentials;

    Passkeys(
            PasskeyTable table,
            WebAuthnCeremony webAuthnCeremony,
            PasskeyRule rule,
            People people,
            ObjectProvider<SeatsOfPerson> seats,
            CurrentUser currentUser,
            AuditLog auditLog,
            NewCredentials credentials) {
        this.table = table;
        this.webAuthnCeremony = webAuthnCeremony;
        this.rule = rule;
        this.people = people;
        this.seats = seats;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.credentials = credentials;
    }

    public boolean offered() {
        return rule.current() != PasskeyRule.Use.OFF;
    }

    @Override
    public boolean requiredFor(PersonView person, boolean reachable) {
        return switch (rule.current()) {
            case OFF -> false;
            case OFFERED -> has(person.id());
            // If the browser cannot create a passkey here, a person without one is not locked out.
            case DEMANDED -> has(person.id()) || reachable && isPrivileged(person);
        };
    }

    /** Whether the passkey requirement covers the person: administrators, auditors, secretaries and chairs. */
    private boolean isPrivileged(PersonView person) {
        return person.roles().stream().anyMatch(BOUND::contains)
                || seats.stream()
                        .flatMap(it -> it.seatsOf(person.id()).stream())
                        .anyMatch(it -> it.position().equals("CHAIR"));
    }

    @Override
    public List<Offer> offers(UUID person, Instant signedInAt) {
        List<Passkey> owned = offered() ? table.of(person) : List.of();
        return owned.isEmpty() || owned.stream().anyMatch(it -> it.madeAt().isAfter(signedInAt))
                ? List.of()
                : List.of(new Offer(IdentityCheck.PASSKEY, CHECK));
    }

    @Override
    public boolean has(UUID person) {
        return !table.of(person).isEmpty();
    }

    public List<Passkey> mine() {
        mustBeOffered();
        return table.of(people.current().id());
    }

    /** Whether the current user must have a passkey. */
    public boolean requiredForCurrentUser() {
        return rule.current() == PasskeyRule.Use.DEMANDED && isPrivileged(people.current());
    }

    /** @return whether the authenticator's response was valid */
    @Transactional
    public boolean add(
            PersonView person,
            PublicKeyCredentialCreationOptions options,
            PublicKeyCredential<AuthenticatorAttestationResponse> answer,
            String label,
            PasskeyOrigin passkeyOrigin) {
        mustBeOffered();
        boolean made = webAuthnCeremony.register(options, answer, checked(label), passkeyOrigin);
        if (made) {
            currentUser.as(ActingUser.person(person.id()), () -> {
                auditLog.record(entry(IdentityAuditEvents.PASSKEY_ADDED, person));
                credentials.announce(person.id(), "identity.passkey.letter", checked(label), PAGE);
                return person;
            });
        }
        return made;
    }

    /** @return whether the response proves a passkey of that person */
    @Transactional
    public boolean verify(
            PersonView person,
            PublicKeyCredentialRequestOptions options,
            PublicKeyCredential<AuthenticatorAssertionResponse> answer,
            PasskeyOrigin passkeyOrigin) {
        return webAuthnCeremony.verify(options, answer, person.id(), passkeyOrigin);
    }

    @Transactional
    public void rename(UUID id, String label) {
        if (!table.rename(people.current().id(), id, checked(label))) {
            throw new NotFound("problem.passkey-not-found");
        }
    }

    @Transactional
    public void remove(UUID id) {
        PersonView me = people.current();
        List<Passkey> mine = table.of(me.id());
        if (mine.stream().noneMatch(it -> it.id().equals(id))) {
            throw new NotFound("problem.passkey-not-found");
        }
        if (mine.size() == 1 && requiredForCurrentUser()) {
            throw new StateConflict("problem.passkey-last");
        }
        table.remove(me.id(), id);
        auditLog.record(entry(IdentityAuditEvents.PASSKEY_REMOVED, me));
    }

    private void mustBeOffered() {
        if (!offered()) {
            throw new NotFound("problem.not-found");
        }
    }

    private static String checked(String label) {
        String name = label.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        if (name.isEmpty() || name.length() > LONGEST_LABEL) {
            throw new BadInput("problem.passkey-label", LONGEST_LABEL);
        }
        return name;
    }

    static AuditEntry entry(String event, PersonView person) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person.id().toString())
                .with("name", person.displayName());
    }
}
