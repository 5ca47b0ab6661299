package org.hito.identity;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.Trail;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Takes away what an account says of its person. Its id stays, so that who did what can still be followed. Who may is asked by the caller. */
@Component
public class ForgetPerson {

    private final PersonRepository people;
    private final PeopleRegister register;
    private final JdbcClient jdbc;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final PersonOfRequest request;
    private final Trail trail;
    private final ApplicationEventPublisher events;

    ForgetPerson(
            PersonRepository people,
            PeopleRegister register,
            JdbcClient jdbc,
            OpenSessions sessions,
            Tokens tokens,
            PersonOfRequest request,
            Trail trail,
            ApplicationEventPublisher events) {
        this.events = events;
        this.people = people;
        this.register = register;
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.tokens = tokens;
        this.request = request;
        this.trail = trail;
    }

    /** @param email null for none */
    public record Known(String username, String displayName, @Nullable String email) {}

    /** Of somebody whose data are still there. */
    public Optional<Known> known(UUID id) {
        return people.findById(id)
                .filter(it -> it.enabled
                        || it.email != null
                        || it.passwordHash != null
                        || !it.username.equals(PersonView.nameOfErased(id)))
                .map(it -> new Known(it.username, it.displayName, it.email));
    }

    /** @param name stands in the place of the person's from now on, or null if the name stays */
    @Transactional(propagation = Propagation.MANDATORY)
    public void forget(UUID id, @Nullable String name) {
        Person person = people.findById(id).orElseThrow();
        tokens.revokeAll(id);
        sessions.endAll(person.username);
        boolean closed = !person.enabled;
        person.enabled = false;
        person.email = null;
        person.passwordHash = null;
        person.displayName = name == null ? person.displayName : name;
        List<Role> roles = person.roles().stream().sorted().toList();
        roles.forEach(person::take);
        people.save(person);
        register.keepAnAdministrator();
        jdbc.sql("UPDATE person SET username = ? WHERE id = ?")
                .params(PersonView.nameOfErased(id), id)
                .update();
        dropWhatHangsOn(id);
        // these entries are written after the person's words were looked for, so they must not have any
        Person forgotten = people.findById(id).orElseThrow();
        roles.forEach(role -> trail.record(PeopleRegister.taken(forgotten, role)));
        if (!closed) {
            trail.record(PeopleRegister.entry("identity.person-disabled", forgotten));
        }
        request.forget(id);
        // Also for an account that was closed already, because earlier releases left its memberships in place.
        events.publishEvent(new PeopleRegister.AccessClosed(id));
    }

    /** Keys, addresses, mails, choices: all that the tables themselves let go together with a person. */
    private void dropWhatHangsOn(UUID id) {
        jdbc.sql(
                        """
                        SELECT format('DELETE FROM %s WHERE %I = ?', k.conrelid::regclass, a.attname)
                        FROM pg_constraint k JOIN pg_attribute a ON a.attrelid = k.conrelid AND a.attnum = k.conkey[1]
                        WHERE k.contype = 'f' AND k.confrelid = 'person'::regclass AND k.confdeltype = 'c' ORDER BY 1
                        """)
                .query(String.class)
                .list()
                .forEach(it -> jdbc.sql(it).param(id).update());
    }
}
