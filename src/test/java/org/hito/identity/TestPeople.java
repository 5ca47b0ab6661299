package org.hito.identity;

import java.time.Clock;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.account.DemoPeople;
import org.hito.identity.account.Person;
import org.hito.identity.account.PersonRepository;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.transaction.support.TransactionTemplate;

/** Creates people for tests without an administrator. */
@TestComponent
public class TestPeople {

    /** Uses the minimum bcrypt cost. A real hash takes a fifth of a second on each sign-in. */
    private static final PasswordEncoder PASSWORDS = new BCryptPasswordEncoder(4);

    private final PersonRepository people;
    private final Clock clock;
    private final TransactionTemplate transaction;
    private final AuditLog auditLog;

    TestPeople(PersonRepository people, Clock clock, TransactionTemplate transaction, AuditLog auditLog) {
        this.people = people;
        this.clock = clock;
        this.transaction = transaction;
        this.auditLog = auditLog;
    }

    /** Returns the person with that username. A missing person is created, with the role that they have in the demo data. */
    public PersonView person(String username) {
        return people.findByUsername(username)
                .map(Person::view)
                .orElseGet(() -> DemoPeople.all().stream()
                        .filter(it -> it.username().equals(username) && it.role() != null)
                        .findFirst()
                        .map(it -> add(username, it.role()))
                        .orElseGet(() -> add(username)));
    }

    public PersonView add(String username, Role... roles) {
        return add(username, null, roles);
    }

    public PersonView withPassword(String username, String password, Role... roles) {
        return add(username, PASSWORDS.encode(password), roles);
    }

    private PersonView add(String username, String hash, Role... roles) {
        Person person = new Person(
                UUID.randomUUID(), username, "Person " + username, null, hash, true, false, clock.instant(), null);
        Set.of(roles).forEach(person::grant);
        transaction.executeWithoutResult(status -> {
            people.save(person);
            // a role without an audit entry would be reported as tampering
            Set.of(roles)
                    .forEach(role -> auditLog.record(AuditEntry.of(AuditStream.SYSTEM, "identity.role-given")
                            .with("person", person.view().id().toString())
                            .with("name", username)
                            .with("role", role.name())));
        });
        return person.view();
    }
}
