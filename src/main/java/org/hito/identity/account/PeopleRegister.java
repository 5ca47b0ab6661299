package org.hito.identity.account;

import java.time.Clock;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.DemoProfile;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.Role;
import org.hito.identity.SeatsOfPerson;
import org.hito.identity.person.AccessReopened;
import org.hito.identity.person.AccountAddresses;
import org.hito.identity.person.FirmOfPerson;
import org.hito.identity.person.PersonRecords;
import org.hito.identity.person.PersonRules;
import org.hito.identity.person.RequestPersonCache;
import org.hito.identity.token.Tokens;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Creates and changes user accounts. The calling command checks the permission. */
@Component
public class PeopleRegister {

    private final PersonRepository people;
    private final JdbcClient jdbc;
    private final PersonRules rules;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final RequestPersonCache request;
    private final AuditLog auditLog;
    private final Clock clock;
    private final DemoProfile demo;
    private final ApplicationEventPublisher events;
    private final FirmOfPerson firms;
    private final ObjectProvider<SeatsOfPerson> seats;
    private final AccountAddresses addresses;

    PeopleRegister(
            PersonRepository people,
            JdbcClient jdbc,
            PersonRules rules,
            OpenSessions sessions,
            Tokens tokens,
            RequestPersonCache request,
            AuditLog auditLog,
            Clock clock,
            DemoProfile demo,
            ApplicationEventPublisher events,
            FirmOfPerson firms,
            ObjectProvider<SeatsOfPerson> seats,
            AccountAddresses addresses) {
        this.people = people;
        this.jdbc = jdbc;
        this.rules = rules;
        this.sessions = sessions;
        this.tokens = tokens;
        this.request = request;
        this.auditLog = auditLog;
        this.clock = clock;
        this.demo = demo;
        this.events = events;
        this.firms = firms;
        this.seats = seats;
        this.addresses = addresses;
    }

    /** Published when a person can no longer sign in, in the transaction that closes the account. */
    public record AccessClosed(UUID person) {}

    /** Published when a person gains or loses a role. */
    public record RolesChanged(UUID person, Set<Role> before, Set<Role> after) {}

    /** Published when a person's email address changes. Links that were sent to the old address must stop working. */
    public record AddressChanged(UUID person) {}

    /** @param firm for a firm user, the firm's tax id or name; otherwise null */
    public record NewPerson(
            String username,
            String displayName,
            @Nullable String email,
            Set<Role> roles,
            @Nullable String firm) {

        public NewPerson(String username, String displayName, @Nullable String email, Set<Role> roles) {
            this(username, displayName, email, roles, null);
        }
    }

    /** Null components stay unchanged. An empty email or firm removes it. */
    public record Change(
            @Nullable String displayName,
            @Nullable String email,
            @Nullable Set<Role> roles,
            @Nullable Boolean enabled,
            @Nullable String firm) {}

    /**
     * Creates an account without a password, which the person sets through a link. An account added in the demo is a demo
     * account.
     */
    @Transactional
    public UUID add(NewPerson input) {
        String username = input.username.strip().toLowerCase(Locale.ROOT);
        String email = blankToNull(input.email);
        PersonRules.Check check = rules.check()
                .username(username)
                .displayName(input.displayName)
                .newEmail(email)
                .roles(input.roles);
        UUID firm = firms.resolve(input.firm, input.roles, false, check);
        if (people.findByUsername(username).isPresent()) {
            check.refuse("username", "option");
        }
        check.enforce();
        Person person = new Person(
                UUID.randomUUID(),
                username,
                input.displayName.strip(),
                email,
                null,
                true,
                demo.on(),
                clock.instant(),
                null);
        person.organisation = firm;
        input.roles.forEach(person::grant);
        people.save(person);
        auditLog.record(createdEntry(IdentityAuditEvents.PERSON_ADDED, person));
        input.roles.forEach(role -> auditLog.record(roleGrantedEntry(person, role)));
        events.publishEvent(new PersonAdded(person.id));
        return person.id;
    }

    @Transactional
    public void change(UUID id, Change input) {
        Person person = people.findById(id)
                .orElseThrow(() -> new NotFound("problem.person-not-found"))
                .requireEditable();
        change(person, input);
    }

    void change(Person person, Change input) {
        UUID id = person.id;
        String addressBefore = person.email;
        PersonRules.Check check = rules.check();
        changeData(person, input, check);
        Set<Role> before = person.roles();
        boolean wasEnabled = person.enabled;
        UUID firmBefore = person.organisation;
        if (input.roles != null) {
            check.roles(input.roles);
            replace(person, before, input.roles);
            if (gainsRoleThatExcludesSeats(before, input.roles) && isSeated(id)) {
                check.refuse("roles", "hidden");
            }
        }
        if (input.enabled != null) {
            boolean sameAddress = addressBefore != null && addressBefore.equalsIgnoreCase(person.email);
            if (input.enabled && !wasEnabled && sameAddress && addresses.freedBy(id)) {
                addresses.holder(addressBefore).ifPresent(it -> check.refuse("email", "option", it));
            }
            person.enabled = input.enabled;
        }
        if (input.firm != null) {
            person.organisation = firms.resolve(input.firm, person.roles(), isSeated(id), check);
        } else if (person.organisation != null && !before.containsAll(person.roles())) {
            check.refuse("firm", "hidden");
        }
        check.enforce();
        people.save(person);
        requireAnAdministrator();
        request.forget(id);
        logAccessChanges(person, before, wasEnabled);
        if (addressBefore != null && !addressBefore.equalsIgnoreCase(person.email)) {
            events.publishEvent(new AddressChanged(id));
        }
        if (!Objects.equals(firmBefore, person.organisation)) {
            auditLog.record(ofFirm(entry(IdentityAuditEvents.FIRM_ACCOUNT_CHANGED, person), person));
            if (person.organisation == null) {
                auditLog.record(emailEntry(person));
            }
            sessions.endAll(person.username);
        }
        request.forget(id);
    }

    /** Administrators and auditors hold no seats. */
    static boolean gainsRoleThatExcludesSeats(Set<Role> before, Set<Role> after) {
        return Stream.of(Role.ADMINISTRATOR, Role.AUDITOR).anyMatch(it -> after.contains(it) && !before.contains(it));
    }

    /** Whether the person holds a seat today, or is the substitute for one. */
    boolean isSeated(UUID person) {
        return seats.stream().anyMatch(it -> !it.seatsOf(person).isEmpty());
    }

    private void changeData(Person person, Change input, PersonRules.Check check) {
        AuditEntry entry = entry(IdentityAuditEvents.PERSON_CHANGED, person);
        AuditEntry changed = entry;
        if (input.displayName != null && !input.displayName.strip().equals(person.displayName)) {
            check.displayName(input.displayName);
            changed = changed(changed, "displayName", person, person.displayName, input.displayName.strip());
            person.displayName = input.displayName.strip();
        }
        if (input.email != null && !Objects.equals(blankToNull(input.email), person.email)) {
            String email = blankToNull(input.email);
            if (email != null && !email.equalsIgnoreCase(person.email)) {
                check.newEmail(email);
            }
            changed = changed(changed, "email", person, person.email, email);
            person.email = email;
        }
        if (changed != entry) {
            auditLog.record(changed);
        }
    }

    private static AuditEntry changed(
            AuditEntry entry, String field, Person person, @Nullable String before, @Nullable String after) {
        return person.organisation == null ? entry.changed(field, before, after) : entry.with("field", field);
    }

    private void replace(Person person, Set<Role> before, Set<Role> after) {
        before.stream().filter(it -> !after.contains(it)).forEach(person::revoke);
        after.stream().filter(it -> !before.contains(it)).forEach(person::grant);
    }

    /**
     * Logs the changes to roles and access. A person who loses any is signed out everywhere, so that no session keeps the
     * old role.
     */
    private void logAccessChanges(Person person, Set<Role> before, boolean wasEnabled) {
        Set<Role> after = person.roles();
        for (Role role : EnumSet.allOf(Role.class)) {
            if (before.contains(role) != after.contains(role)) {
                auditLog.record(after.contains(role) ? roleGrantedEntry(person, role) : roleRevokedEntry(person, role));
            }
        }
        if (wasEnabled != person.enabled) {
            auditLog.record(entry(
                    person.enabled ? IdentityAuditEvents.PERSON_ENABLED : IdentityAuditEvents.PERSON_DISABLED, person));
        }
        boolean shutOut = wasEnabled && !person.enabled;
        if (shutOut) {
            tokens.revokeAll(person.id);
            events.publishEvent(new AccessClosed(person.id));
        }
        if (!wasEnabled && person.enabled) {
            events.publishEvent(new AccessReopened(person.id));
        }
        if (!after.equals(before)) {
            events.publishEvent(new RolesChanged(person.id, before, after));
        }
        if (shutOut || !after.containsAll(before)) {
            sessions.endAll(person.username);
        }
    }

    void requireAnAdministrator() {
        if (!hasAdministratorOtherThan(null)) {
            throw new NotAllowed("problem.last-administrator");
        }
    }

    /** The lock serialises two administrators who revoke each other's role at the same time. */
    boolean hasAdministratorOtherThan(@Nullable UUID person) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('identity.administrators'))")
                .query((row, n) -> n)
                .list();
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM person p JOIN person_role r ON r.person = p.id
                        WHERE p.enabled AND r.role = 'ADMINISTRATOR' AND p.id IS DISTINCT FROM :person::uuid)
                        """).param("person", person).query(Boolean.class).single();
    }

    static AuditEntry roleGrantedEntry(Person person, Role role) {
        return entry(IdentityAuditEvents.ROLE_GIVEN, person).with("role", role.name());
    }

    static AuditEntry roleRevokedEntry(Person person, Role role) {
        return entry(IdentityAuditEvents.ROLE_TAKEN, person).with("role", role.name());
    }

    /** Builds the entry for a new account, with all the data that identify it in the audit log. */
    static AuditEntry createdEntry(String event, Person person) {
        AuditEntry entry = ofFirm(entry(event, person).with("username", person.username), person);
        return person.organisation == null ? entry.with(PersonRecords.EMAIL, person.email) : entry;
    }

    /** Logs a mail address that no other entry contains. It must not be used for a firm user. */
    static AuditEntry emailEntry(Person person) {
        return entry(IdentityAuditEvents.ADDRESS_RECORDED, person).with(PersonRecords.EMAIL, person.email);
    }

    private static AuditEntry ofFirm(AuditEntry entry, Person person) {
        return entry.with("organisation", Objects.toString(person.organisation, null));
    }

    /** Firm users are logged by username only, so that they can be erased. */
    static AuditEntry entry(String event, Person person) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("person", person.id.toString())
                .with("name", person.organisation == null ? person.displayName : person.username);
    }

    private static @Nullable String blankToNull(@Nullable String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }
}
