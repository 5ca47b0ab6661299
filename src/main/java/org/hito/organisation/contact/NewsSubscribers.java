package org.hito.organisation.contact;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The contacts of an initiative's organisations who have consented to news. Like all contacts, they are for the team only. */
@Component
public class NewsSubscribers {

    public record Subscriber(
            String mail,
            String name,
            String organisation,
            @Nullable String position,
            LocalDate consentedOn) {}

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final AuditLog auditLog;

    NewsSubscribers(JdbcClient jdbc, InitiativeAccess access, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.access = access;
        this.auditLog = auditLog;
    }

    public Permission permission(Initiative initiative) {
        return Permission.granted()
                .unless(
                        access.sight(initiative) != InitiativeAccess.Sight.TEAM,
                        () -> new NotAllowed("problem.contacts-of-team"));
    }

    /** Returns each address once, and logs the export. A later withdrawal of the same address, in any organisation, prevails. */
    @Transactional
    public List<Subscriber> export(UUID initiative) {
        permission(access.visible(initiative)).require();
        List<Subscriber> subscribers = jdbc.sql("""
                        WITH news AS (
                          SELECT c.*, v.data::jsonb AS person, lower(v.data::jsonb ->> 'mail') AS mail
                          FROM actor_contact c JOIN actor_contact_value v ON v.contact = c.id WHERE c.purpose = 'NEWS')
                        SELECT DISTINCT ON (n.mail) n.mail, n.person ->> 'name' AS name, o.name AS organisation,
                               n.person ->> 'position' AS position, n.consented_on
                        FROM news n JOIN organisation o ON o.id = n.organisation JOIN actor a ON a.organisation = o.id
                        WHERE a.initiative = ? AND n.withdrawn_at IS NULL AND n.mail <> '' AND %s
                        AND NOT EXISTS (SELECT 1 FROM news w WHERE w.mail = n.mail AND w.withdrawn_at >= n.recorded_at)
                        ORDER BY n.mail, n.recorded_at DESC
                        """.formatted(ContactSql.unrestricted("n")))
                .param(initiative)
                .query(Rows.of(Subscriber.class))
                .list();
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.SUBSCRIBERS_EXPORTED)
                .with("subscribers", subscribers.size()));
        return subscribers;
    }
}
