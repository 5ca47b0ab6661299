package org.hito.identity.account;

import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.token.Tokens;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.platform.scheduling.UpgradeStep.Work;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Removes two kinds of credential that Hito 0.6.0 allowed: the calendar link of an account that was closed since, and a password
 * that somebody who had only used a provider got by mail.
 */
@Component
record UnsafeCredentials(
        JdbcClient jdbc, PersonRepository people, OpenSessions sessions, Tokens tokens, AuditLog auditLog)
        implements UpgradeStep {

    /** Joins the entries {@code e} about the account {@code p}. */
    private static final String ENTRIES = """
            FROM audit_entry e JOIN audit_value v USING (stream, seq)
            WHERE e.stream = :stream AND e.event IN (:events) AND position('"person":"' || p.id || '"' IN v.data) > 0
            """;

    private static final List<String> PASSWORD_EVENTS = List.of(
            IdentityAuditEvents.ADMINISTRATOR_RESET,
            IdentityAuditEvents.FIRST_ADMINISTRATOR_MADE,
            IdentityAuditEvents.PASSWORD_CHANGED,
            IdentityAuditEvents.PASSWORD_LINK_ASKED,
            IdentityAuditEvents.PASSWORD_LINK_MADE,
            IdentityAuditEvents.PASSWORD_SET);

    @Override
    public int number() {
        return 12;
    }

    @Override
    public List<Work> find() {
        return List.of(new Work(new JobItem("credentials", null), () -> {
            deleteRevivedCalendarLinks();
            withMailedPassword().forEach(id -> people.findById(id).ifPresent(this::removePassword));
        }));
    }

    private void deleteRevivedCalendarLinks() {
        jdbc.sql("DELETE FROM calendar_address c USING person p WHERE p.id = c.person AND EXISTS (SELECT 1 " + ENTRIES
                        + " AND e.at > c.created_at)")
                .param("stream", AuditStream.SYSTEM.name())
                .param("events", IdentityAuditEvents.PERSON_DISABLED)
                .update();
    }

    /** An administrator's link or password clears {@code password_trusted_from}, so such a password stays. */
    private List<UUID> withMailedPassword() {
        return jdbc.sql("""
                        SELECT p.id FROM person p
                        JOIN LATERAL (SELECT e.event, e.at %s ORDER BY e.seq LIMIT 1) first ON first.event = :asked
                        WHERE p.password_hash IS NOT NULL AND p.password_trusted_from IS NOT NULL
                          AND EXISTS (SELECT 1 FROM person_account a WHERE a.person = p.id AND a.joined_at <= first.at)
                        """.formatted(ENTRIES))
                .param("stream", AuditStream.SYSTEM.name())
                .param("events", PASSWORD_EVENTS)
                .param("asked", IdentityAuditEvents.PASSWORD_LINK_ASKED)
                .query((row, _) -> row.getObject(1, UUID.class))
                .list();
    }

    private void removePassword(Person person) {
        person.passwordHash = null;
        person.passwordTrustedFrom = null;
        people.save(person);
        sessions.endAll(person.username);
        tokens.revokeAll(person.id);
        auditLog.record(PeopleRegister.entry(IdentityAuditEvents.PASSWORD_REMOVED, person));
    }
}
