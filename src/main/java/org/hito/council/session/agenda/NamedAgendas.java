package org.hito.council.session.agenda;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.agenda.DefaultAgendas.AgendaTemplate;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores a body's named agenda templates, for sessions other than its usual ones. Anyone who may convene the body may change
 * them.
 */
@Component
public class NamedAgendas {

    public record NamedAgenda(UUID id, UUID body, String name, AgendaTemplate agenda) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final AuditLog auditLog;
    private final DisputeAgendas disputes;

    NamedAgendas(JdbcClient jdbc, JsonMapper json, AuditLog auditLog, DisputeAgendas disputes) {
        this.jdbc = jdbc;
        this.json = json;
        this.auditLog = auditLog;
        this.disputes = disputes;
    }

    /** By name. */
    public List<NamedAgenda> of(UUID body) {
        return jdbc.sql("SELECT * FROM council_named_agenda WHERE body = ? ORDER BY lower(name), id")
                .param(body)
                .query((row, n) -> agenda(row))
                .list();
    }

    /** The id is that of a saved agenda, or of a round whose decision depends on disputed votes. */
    public Optional<NamedAgenda> find(UUID id) {
        return jdbc.sql("SELECT * FROM council_named_agenda WHERE id = ?")
                .param(id)
                .query((row, n) -> agenda(row))
                .optional()
                .or(() -> disputes.find(id));
    }

    /** Throws if the body has no agenda with this id. */
    public NamedAgenda get(UUID body, String id) {
        return find(Ids.of(id, "problem.agenda-not-found"))
                .filter(it -> it.body().equals(body))
                .orElseThrow(() -> new NotFound("problem.agenda-not-found"));
    }

    private NamedAgenda agenda(ResultSet row) throws SQLException {
        return new NamedAgenda(
                row.getObject("id", UUID.class),
                row.getObject("body", UUID.class),
                row.getString("name"),
                new AgendaTemplate(json.readTree(row.getString("points")), row.getBoolean("any_other")));
    }

    /** Saves the agenda, replacing one with the same name. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void save(UUID body, String name, AgendaTemplate agenda) {
        jdbc.sql("""
                        INSERT INTO council_named_agenda (id, body, name, points, any_other) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (body, name) DO UPDATE SET points = EXCLUDED.points, any_other = EXCLUDED.any_other
                        """)
                .params(UUID.randomUUID(), body, name, json.writeValueAsString(agenda.points()), agenda.anyOther())
                .update();
        record(CouncilAuditEvents.NAMED_AGENDA_KEPT, body, name);
    }

    @Transactional
    public void remove(NamedAgenda agenda) {
        int deleted = jdbc.sql("DELETE FROM council_named_agenda WHERE id = ?")
                .param(agenda.id())
                .update();
        if (deleted == 0) {
            throw new NotFound("problem.agenda-not-found");
        }
        record(CouncilAuditEvents.NAMED_AGENDA_REMOVED, agenda.body(), agenda.name());
    }

    private void record(String event, UUID body, String name) {
        auditLog.record(AuditEntry.of(AuditStream.body(body), event)
                .with("body", body.toString())
                .with("name", name));
    }
}
