package org.hito.project.assessment;

import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.hito.project.register.GateOutcome;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Stores the gate decisions of projects in order. The table is append-only. */
@Component
public class GateDecisions {

    private static final Rows<GateDecision> ROW = Rows.of(GateDecision.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    GateDecisions(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Oldest first. */
    public List<GateDecision> of(UUID project) {
        return jdbc.sql("SELECT * FROM project_decision WHERE project = ? ORDER BY number")
                .param(project)
                .query(ROW)
                .list();
    }

    /** The latest decision on a project that is known to have one. */
    public GateDecision last(UUID project) {
        return latest(project).orElseThrow();
    }

    public Optional<GateDecision> latest(UUID project) {
        return jdbc.sql("SELECT * FROM project_decision WHERE project = ? ORDER BY number DESC LIMIT 1")
                .param(project)
                .query(ROW)
                .optional();
    }

    /** The project's latest decision, if that was to cancel it. A project that is running has been reopened since. */
    public Optional<GateDecision> cancellation(UUID project) {
        return latest(project).filter(it -> it.outcome() == GateOutcome.KILL);
    }

    /** The projects of an initiative that the council has returned or rejected, and has not approved since. */
    public Set<UUID> refusedByCouncil(UUID initiative) {
        return RequestCache.read(
                new Refused(initiative),
                () -> jdbc.sql("""
                        SELECT project FROM (
                          SELECT DISTINCT ON (d.project) d.project, d.outcome FROM project_decision d JOIN project p ON p.id = d.project
                          WHERE p.initiative = ? AND d.item IS NOT NULL ORDER BY d.project, d.number DESC) latest
                        WHERE outcome <> 'GO'
                        """).param(initiative).query(UUID.class).set());
    }

    private record Refused(UUID initiative) {}

    /** Stores a decision. The caller has the initiative's lock. */
    public void store(UUID project, GateDecision decision, GateBasis basis) {
        List<String> warnings = basis.storedWarnings();
        jdbc.sql("""
                        INSERT INTO project_decision
                          (project, number, gate, outcome, grounds, held_until, decided_by, rule, item, released, at, before_gate,
                           facts, warnings, assessment, rework)
                        SELECT :project, count(*) + 1, :gate, :outcome, :grounds, :until, :by, :rule, :item, :released, :at, :beforeGate,
                          :facts, CAST(:warnings AS text[]), :assessment, :rework
                        FROM project_decision WHERE project = :project
                        """)
                .param("project", project)
                .param("gate", decision.gate().name())
                .param("outcome", decision.outcome().name())
                .param("grounds", decision.grounds())
                .param("until", decision.heldUntil())
                .param("by", decision.decidedBy())
                .param("rule", decision.rule() == null ? null : decision.rule().name())
                .param("item", decision.item())
                .param("released", decision.released())
                .param("at", Timestamp.from(decision.at()))
                .param("beforeGate", decision.beforeGate())
                .param("rework", decision.rework())
                .param("facts", json.writeValueAsString(basis.facts()))
                .param("warnings", warnings == null ? null : warnings.toArray(String[]::new))
                .param("assessment", basis.assessmentNumber())
                .update();
    }
}
