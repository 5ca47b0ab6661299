package org.hito.identity.account;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.person.RequestPersonCache;
import org.hito.identity.token.Tokens;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Erases the personal data of an account. Its id remains, so that past actions can still be attributed. The caller checks
 * the permission.
 */
@Component
public class PersonEraser {

    private final PersonRepository people;
    private final PeopleRegister register;
    private final JdbcClient jdbc;
    private final OpenSessions sessions;
    private final Tokens tokens;
    private final RequestPersonCache request;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;

    PersonEraser(
            PersonRepository people,
            PeopleRegister register,
            JdbcClient jdbc,
            OpenSessions sessions,
            Tokens tokens,
            RequestPersonCache request,
            AuditLog auditLog,
            ApplicationEventPublisher events) {
        this.events = events;
        this.people = people;
        this.register = register;
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.tokens = tokens;
        this.request = request;
        this.auditLog = auditLog;
    }

    /** @param email null for none */
    public record PersonalData(
            String username, String displayName, @Nullable String email) {}

    /** Returns empty if the person's data are already erased. */
    public Optional<PersonalData> personalData(UUID id) {
        return people.findById(id)
                .filter(it -> it.enabled
                        || it.email != null
                        || it.passwordHash != null
                        || !it.username.equals(PersonView.nameOfErased(id)))
                .map(it -> new PersonalData(it.username, it.displayName, it.email));
    }

    /** @param name replaces the person's name, or null to leave the name unchanged */
    @Transactional(propagation = Propagation.MANDATORY)
    public void erase(UUID id, @Nullable String name) {
        Person person = people.findById(id).orElseThrow();
        tokens.revokeAll(id);
        sessions.endAll(person.username);
        boolean closed = !person.enabled;
        person.enabled = false;
        person.email = null;
        person.passwordHash = null;
        person.displayName = name == null ? person.displayName : name;
        List<Role> roles = person.roles().stream().sorted().toList();
        roles.forEach(person::revoke);
        people.save(person);
        register.requireAnAdministrator();
        jdbc.sql("UPDATE person SET username = ? WHERE id = ?")
                .params(PersonView.nameOfErased(id), id)
                .update();
        deleteDependentRows(id);
        // these entries are written after the audit log was searched for personal data, so they must contain none
        Person forgotten = people.findById(id).orElseThrow();
        roles.forEach(role -> auditLog.record(PeopleRegister.roleRevokedEntry(forgotten, role)));
        if (!closed) {
            auditLog.record(PeopleRegister.entry(IdentityAuditEvents.PERSON_DISABLED, forgotten));
        }
        request.forget(id);
        // Also for an account that was closed already, because earlier releases left its memberships in place.
        events.publishEvent(new PeopleRegister.AccessClosed(id));
    }

    /** Deletes the rows that the schema would delete together with a person: keys, addresses, mails and preferences. */
    private void deleteDependentRows(UUID id) {
        jdbc.sql("""
                        SELECT format('DELETE FROM %s WHERE %I = ?', k.conrelid::regclass, a.attname)
                        FROM pg_constraint k JOIN pg_attribute a ON a.attrelid = k.conrelid AND a.attnum = k.conkey[1]
                        WHERE k.contype = 'f' AND k.confrelid = 'person'::regclass AND k.confdeltype = 'c' ORDER BY 1
                        """)
                .query(String.class)
                .list()
                .forEach(it -> jdbc.sql(it).param(id).update());
    }
}
