package org.hito.identity.account;

import java.time.Clock;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.identity.DemoProfile;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.Role;
import org.hito.identity.person.PersonRules;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Validates and stores service accounts, with which other systems call the API. The calling command checks the permission
 * and provides the transaction.
 */
@Component
class ServiceAccountRegister {

    private final PersonRepository people;
    private final PeopleRegister register;
    private final ServiceInitiatives initiatives;
    private final PersonRules rules;
    private final UsernameGenerator usernames;
    private final DemoProfile demo;
    private final AuditLog auditLog;
    private final Clock clock;

    ServiceAccountRegister(
            PersonRepository people,
            PeopleRegister register,
            ServiceInitiatives initiatives,
            PersonRules rules,
            UsernameGenerator usernames,
            DemoProfile demo,
            AuditLog auditLog,
            Clock clock) {
        this.people = people;
        this.register = register;
        this.initiatives = initiatives;
        this.rules = rules;
        this.usernames = usernames;
        this.demo = demo;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    private record Values(String name, Set<Role> roles, Set<UUID> initiatives) {}

    UUID create(ServiceAccountInput input) {
        Values values = validate(input, new Values("", Set.of(), Set.of()));
        // The prefix marks the account wherever the audit log or the API gives a user name.
        String username = usernames.of("service-" + values.name, "service");
        Person account = new Person(
                UUID.randomUUID(), username, values.name, null, null, true, demo.on(), clock.instant(), null);
        account.service = true;
        auditLog.record(PeopleRegister.createdEntry(IdentityAuditEvents.SERVICE_ACCOUNT_CREATED, account)
                .with("serviceAccount", true));
        store(account, values, input.enabled());
        return account.id;
    }

    void change(ServiceAccount account, ServiceAccountInput input) {
        Values values = validate(input, new Values(account.name(), account.roles(), account.initiativeIds()));
        store(people.findById(account.id()).orElseThrow(), values, input.enabled());
    }

    private void store(Person account, Values values, @Nullable Boolean enabled) {
        register.change(account, new PeopleRegister.Change(values.name, null, values.roles, enabled, null));
        initiatives.assign(account.id, values.initiatives);
    }

    private Values validate(ServiceAccountInput input, Values before) {
        Values values = new Values(
                Objects.requireNonNullElse(input.name(), before.name).strip(),
                Objects.requireNonNullElse(input.roles(), before.roles),
                Objects.requireNonNullElse(input.initiatives(), before.initiatives));
        PersonRules.Check check = rules.check().name(values.name);
        if (values.roles.size() > 1 || !EnumSet.copyOf(ServiceAccount.ROLES).containsAll(values.roles)) {
            check.refuse("roles", "type");
        }
        if (!initiatives.allExist(values.initiatives)) {
            check.refuse("initiatives", "option");
        } else if (!values.initiatives.isEmpty() && !values.roles.contains(Role.PROFESSIONAL)) {
            check.refuse("initiatives", "hidden");
        }
        check.enforce();
        return values;
    }
}
