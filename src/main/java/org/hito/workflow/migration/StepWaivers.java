package org.hito.workflow.migration;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.hito.audit.AuditLog;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.answer.WaivedSteps;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Loads and stores step waivers: the records that an initiative does not have to do a step of its process. Callers check who
 * may read them.
 */
@Component
public class StepWaivers implements WaivedSteps {

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final Clock clock;

    StepWaivers(JdbcClient jdbc, AuditLog auditLog, Clock clock) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Oldest first. */
    public List<StepWaiver> of(UUID initiative) {
        return RequestCache.read(
                new OfInitiative(initiative),
                () -> jdbc.sql("SELECT * FROM inbox_waiver WHERE initiative = ? ORDER BY at, element, id")
                        .param(initiative)
                        .query(Rows.of(StepWaiver.class))
                        .list());
    }

    private record OfInitiative(UUID id) {}

    public List<StepWaiver> of(Collection<UUID> initiatives) {
        return jdbc.sql("SELECT * FROM inbox_waiver WHERE initiative = ANY (?)")
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(StepWaiver.class))
                .list();
    }

    @Override
    public List<Waived> about(String businessKey) {
        return jdbc.sql("SELECT step, grounds, at FROM inbox_waiver WHERE business_key = ? ORDER BY at, element, id")
                .param(businessKey)
                .query(Rows.of(Waived.class))
                .list();
    }

    void add(UUID initiative, FlowNode step, String grounds) {
        add(initiative, initiative.toString(), step, grounds);
    }

    void add(UUID initiative, String businessKey, FlowNode step, String grounds) {
        add(initiative, businessKey, step.getId(), Objects.requireNonNullElse(step.getName(), step.getId()), grounds);
    }

    /** @param businessKey of the process, so that those who decide on its project, year or request read the waiver */
    public void add(UUID initiative, String businessKey, String element, String name, String grounds) {
        StepWaiver it = new StepWaiver(
                UUID.randomUUID(),
                initiative,
                element,
                name,
                grounds,
                clock.instant().truncatedTo(ChronoUnit.MICROS));
        jdbc.sql("""
                        INSERT INTO inbox_waiver (id, initiative, element, step, grounds, at, business_key)
                        VALUES (?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(it.id(), initiative, it.element(), it.step(), grounds, Timestamp.from(it.at()), businessKey)
                .update();
        auditLog.record(MigrationRecords.WAIVER.entry(WorkflowAuditEvents.INITIATIVE_STEP_WAIVED, it));
    }
}
