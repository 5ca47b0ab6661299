package org.hito.identity.account;

import java.time.Clock;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.identity.DemoProfile;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.person.PersonRules;
import org.hito.identity.person.RequestPersonCache;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates the accounts of users who sign in through an external identity provider, and grants and revokes their roles
 * by configured rules, without an administrator.
 */
@Component
public class AccountProvisioning {

    private static final Logger LOG = LoggerFactory.getLogger(AccountProvisioning.class);

    private final PersonRepository people;
    private final PeopleRegister register;
    private final PersonRules rules;
    private final UsernameGenerator usernames;
    private final OpenSessions sessions;
    private final RequestPersonCache request;
    private final AuditLog auditLog;
    private final Clock clock;
    private final DemoProfile demo;
    private final ApplicationEventPublisher events;

    AccountProvisioning(
            PersonRepository people,
            PeopleRegister register,
            PersonRules rules,
            UsernameGenerator usernames,
            OpenSessions sessions,
            RequestPersonCache request,
            AuditLog auditLog,
            Clock clock,
            DemoProfile demo,
            ApplicationEventPublisher events) {
        this.people = people;
        this.register = register;
        this.rules = rules;
        this.usernames = usernames;
        this.sessions = sessions;
        this.request = request;
        this.auditLog = auditLog;
        this.clock = clock;
        this.demo = demo;
        this.events = events;
    }

    /**
     * Creates an account without a password or roles.
     *
     * @param wished the basis of the username; a number is appended if it is taken
     * @param email ignored if it is invalid or another account's
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public PersonView open(String wished, String displayName, @Nullable String email) {
        boolean mail = email != null && !rules.check().newEmail(email).refuses();
        Person person = new Person(
                UUID.randomUUID(),
                usernames.of(wished, "persona"),
                displayName,
                mail ? email : null,
                null,
                true,
                demo.on(),
                clock.instant(),
                null);
        people.save(person);
        auditLog.record(PeopleRegister.emailEntry(person));
        events.publishEvent(new PersonAdded(person.id));
        return person.view();
    }

    /**
     * Updates the roles that come from rules. Roles that an administrator granted or revoked are not changed.
     *
     * @param before the roles that rules granted until now, each with its rule
     * @param now the roles that rules grant now, each with its rule
     * @return the roles that the person now has through a rule
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Map<Role, String> syncRoles(UUID id, Map<Role, String> before, Map<Role, String> now) {
        Person person = people.findById(id).orElseThrow(() -> new NotFound("problem.person-not-found"));
        Map<Role, String> held = new EnumMap<>(Role.class);
        Set<Role> had = person.roles();
        before.forEach((role, rule) -> {
            if (now.containsKey(role)) {
                held.put(role, now.getOrDefault(role, rule));
            } else if (had.contains(role) && !revoke(person, role, rule)) {
                held.put(role, rule);
            }
        });
        now.forEach((role, rule) -> {
            if (!before.containsKey(role) && !had.contains(role) && grant(person, role, rule)) {
                held.put(role, rule);
            }
        });
        if (!person.roles().equals(had)) {
            people.save(person);
            request.forget(id);
            events.publishEvent(new PeopleRegister.RolesChanged(id, had, person.roles()));
        }
        if (!person.roles().containsAll(had)) {
            sessions.endAll(person.username);
        }
        return held;
    }

    /** Whether the person can sign in without an external account. */
    public boolean hasPassword(UUID id) {
        return people.findById(id).filter(it -> it.passwordHash != null).isPresent();
    }

    private boolean revoke(Person person, Role role, String rule) {
        if (role == Role.ADMINISTRATOR && !register.hasAdministratorOtherThan(person.id)) {
            LOG.warn(
                    "User {} no longer matches the role rule \"{}\", but keeps the role ADMINISTRATOR as the only administrator",
                    person.username,
                    rule);
            return false;
        }
        person.revoke(role);
        auditLog.record(ruleEntry(IdentityAuditEvents.ROLE_TAKEN_BY_RULE, person, role, rule));
        return true;
    }

    /** Grants the role unless an administrator would be refused too. The next sign-in tries again. */
    private boolean grant(Person person, Role role, String rule) {
        if (PeopleRegister.gainsRoleThatExcludesSeats(person.roles(), Set.of(role)) && register.isSeated(person.id)) {
            LOG.warn(
                    "User {} was not given the role {} by the role rule \"{}\". Vacate their council seats first",
                    person.username,
                    role,
                    rule);
            return false;
        }
        person.grant(role);
        if (person.organisation != null || rules.check().roles(person.roles()).refuses()) {
            person.revoke(role);
            LOG.warn(
                    "User {} was not given the role {} by the role rule \"{}\": it conflicts with their other roles, or they are a firm's user",
                    person.username,
                    role,
                    rule);
            return false;
        }
        auditLog.record(ruleEntry(IdentityAuditEvents.ROLE_GIVEN_BY_RULE, person, role, rule));
        return true;
    }

    private static AuditEntry ruleEntry(String event, Person person, Role role, String rule) {
        return PeopleRegister.entry(event, person).with("role", role.name()).with("rule", rule);
    }
}
