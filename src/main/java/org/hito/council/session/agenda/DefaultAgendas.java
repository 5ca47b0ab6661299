package org.hito.council.session.agenda;

import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores a body's default agenda, which prefills the form for convening a session. Anyone who may convene the body may
 * change it.
 */
@Component
public class DefaultAgendas {

    /**
     * @param points in the format of the convening form
     * @param anyOther the agenda ends with "any other business"
     */
    public record AgendaTemplate(JsonNode points, boolean anyOther) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final AuditLog auditLog;

    DefaultAgendas(JdbcClient jdbc, JsonMapper json, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.json = json;
        this.auditLog = auditLog;
    }

    public Optional<AgendaTemplate> of(UUID body) {
        return jdbc.sql("SELECT points, any_other FROM council_usual_agenda WHERE body = ?")
                .param(body)
                .query((row, n) -> new AgendaTemplate(json.readTree(row.getString(1)), row.getBoolean(2)))
                .optional();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void save(UUID body, AgendaTemplate agenda) {
        jdbc.sql("""
                        INSERT INTO council_usual_agenda (body, points, any_other) VALUES (?, ?, ?)
                        ON CONFLICT (body) DO UPDATE SET points = EXCLUDED.points, any_other = EXCLUDED.any_other
                        """)
                .params(body, json.writeValueAsString(agenda.points()), agenda.anyOther())
                .update();
        auditLog.record(AuditEntry.of(AuditStream.body(body), CouncilAuditEvents.USUAL_AGENDA_KEPT)
                .with("body", body.toString())
                .with("points", agenda.points().size()));
    }
}
