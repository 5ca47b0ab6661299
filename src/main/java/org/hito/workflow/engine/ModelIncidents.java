package org.hito.workflow.engine;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.platform.ActingUser;
import org.hito.platform.AfterRequest;
import org.hito.platform.CurrentUser;
import org.hito.platform.sql.Rows;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Records and lists the steps that users could not complete because of an error in a BPMN model or in Hito. An incident is open while
 * its step still waits under the same model versions, so it clears by itself when the step is completed, cancelled or
 * migrated. A duplicate step stays one when it is migrated.
 */
@Component
public class ModelIncidents {

    private static final int LIMIT = 200;

    private static final String MODELS_OF_TREE = """
            (SELECT string_agg(DISTINCT t.proc_def_id_, ' ' ORDER BY t.proc_def_id_)
             FROM act_ru_execution e JOIN act_ru_execution t ON t.root_proc_inst_id_ = e.root_proc_inst_id_ WHERE e.id_ = i.source)
            """;

    private static final String OPEN = """
            CASE WHEN i.source = i.wait_state
              THEN EXISTS (SELECT 1 FROM inbox_task t
                           WHERE t.id = i.wait_state AND t.state = 'OPEN'
                             AND (t.process_definition = i.definition OR i.cause = 'DUPLICATE_STEP'))
            WHEN i.wait_state IS NULL
              THEN NOT EXISTS (SELECT 1 FROM act_re_procdef o JOIN act_re_procdef n ON n.key_ = o.key_ AND n.version_ > o.version_
                               WHERE o.id_ = i.definition)
                   AND NOT EXISTS (SELECT 1 FROM act_hi_procinst WHERE proc_def_id_ = i.definition AND start_time_ > i.since)
              ELSE (EXISTS (SELECT 1 FROM act_ru_task WHERE id_ = i.wait_state)
                    OR EXISTS (SELECT 1 FROM act_ru_ext_task WHERE id_ = i.wait_state)
                      OR EXISTS (SELECT 1 FROM act_ru_event_subscr WHERE id_ = i.wait_state)) AND i.models = %s
            END
            """.formatted(MODELS_OF_TREE);

    /** Where a call into the engine began. Its query selects source, element, definition and wait state. */
    record Origin(String query, Map<String, String> parameters) {

        static Origin task(String id) {
            return new Origin(
                    "SELECT proc_inst_id_, task_def_key_, proc_def_id_, id_ FROM act_ru_task WHERE id_ = :task",
                    Map.of("task", id));
        }

        static Origin externalTask(String id) {
            return new Origin(
                    "SELECT proc_inst_id_, act_id_, proc_def_id_, id_ FROM act_ru_ext_task WHERE id_ = :task",
                    Map.of("task", id));
        }

        static Origin message(String instance, String name) {
            return new Origin("""
                    SELECT e.id_, s.activity_id_, e.proc_def_id_, s.id_
                    FROM act_ru_event_subscr s JOIN act_ru_execution e ON e.id_ = s.proc_inst_id_
                    WHERE e.id_ = :instance AND s.event_name_ = :name LIMIT 1
                    """, Map.of("instance", instance, "name", name));
        }

        static Origin start(String process) {
            return new Origin(
                    "SELECT id_, key_, id_, CAST(NULL AS text) FROM act_re_procdef WHERE key_ = :process ORDER BY version_ DESC LIMIT 1",
                    Map.of("process", process));
        }
    }

    /**
     * @param element equals {@code process} if the process could not start
     * @param waitState the id of the task, external task or message subscription
     */
    public record ModelIncident(
            UUID id,
            String process,
            String definition,
            String element,
            @Nullable UUID initiative,
            @Nullable String initiativeName,
            ModelFailure.Cause cause,
            String detail,
            Instant since,
            @Nullable String waitState) {}

    /** Published in the transaction that stores a new incident. */
    public record Opened() {}

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final ApplicationEventPublisher events;

    ModelIncidents(
            JdbcClient jdbc,
            AuditLog auditLog,
            TransactionTemplate transaction,
            CurrentUser currentUser,
            Clock clock,
            ApplicationEventPublisher events) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.currentUser = currentUser;
        this.clock = clock;
        this.events = events;
    }

    /** The oldest {@link #LIMIT} open incidents. */
    public List<ModelIncident> open() {
        return jdbc.sql("""
                        SELECT i.id, d.key_ AS process, i.definition, i.element, i.initiative, v.name AS initiative_name, i.cause, i.detail, i.since,
                               i.wait_state
                        FROM engine_incident i JOIN act_re_procdef d ON d.id_ = i.definition LEFT JOIN initiative_view v ON v.id = i.initiative
                        WHERE %s ORDER BY i.since, i.id LIMIT ?
                        """.formatted(OPEN))
                .param(LIMIT)
                .query(Rows.of(ModelIncident.class))
                .list();
    }

    /** Removes the incident that reports the task as a duplicate, and returns whether it had one. */
    public boolean closeDuplicate(String task) {
        return jdbc.sql("DELETE FROM engine_incident WHERE source = ? AND cause = 'DUPLICATE_STEP'")
                        .param(task)
                        .update()
                > 0;
    }

    /** Removes an incident. The next failure of its step is a new one. */
    public void close(UUID id) {
        jdbc.sql("DELETE FROM engine_incident WHERE id = ?").param(id).update();
    }

    /** Stores, in the current transaction, that an open task cannot be shown. Such a task is its own source. */
    public void reportTask(String task, ModelFailure failure) {
        String query = """
                SELECT t.id, t.element, t.process_definition, t.id, NULL, t.initiative, :cause, :detail,
                       CAST(:since AS timestamptz)
                FROM inbox_task t WHERE t.id = :task AND t.state = 'OPEN'
                """;
        currentUser.as(
                ActingUser.PROCESS, () -> transaction.execute(status -> store(query, Map.of("task", task), failure)));
    }

    /** Stores the incident after the request's transaction has been rolled back. Further attempts at the same step add none. */
    void report(Origin origin, ModelFailure failure) {
        String query = """
                SELECT i.*, %s,
                       (SELECT t.initiative FROM act_ru_execution e JOIN inbox_task t ON t.business_key = e.business_key_
                        WHERE e.id_ = i.source LIMIT 1),
                       :cause, :detail, CAST(:since AS timestamptz)
                FROM (%s) i (source, element, definition, wait_state)
                """.formatted(MODELS_OF_TREE, origin.query());
        AfterRequest.then(() -> currentUser.as(
                ActingUser.PROCESS, () -> transaction.execute(status -> store(query, origin.parameters(), failure))));
    }

    /** Returns whether the incident is new. */
    private boolean store(String query, Map<String, String> parameters, ModelFailure failure) {
        jdbc.sql("DELETE FROM engine_incident i WHERE (%s) IS NOT TRUE".formatted(OPEN))
                .update();
        Optional<AuditEntry> entry = insert(query, parameters, failure);
        entry.ifPresent(it -> {
            auditLog.record(it);
            events.publishEvent(new Opened());
        });
        return entry.isPresent();
    }

    private Optional<AuditEntry> insert(String query, Map<String, String> parameters, ModelFailure failure) {
        return jdbc.sql("""
                        INSERT INTO engine_incident (id, source, element, definition, wait_state, models, initiative, cause, detail, since)
                        SELECT gen_random_uuid(), failed.* FROM (%s) failed
                        ON CONFLICT DO NOTHING
                        RETURNING element, initiative, (SELECT key_ || ':' || version_ FROM act_re_procdef WHERE id_ = definition) AS model
                        """.formatted(query))
                .params(parameters)
                .param("cause", failure.kind().name())
                .param("detail", failure.modelPart())
                .param("since", Timestamp.from(clock.instant()))
                .query((row, n) -> AuditEntry.of(
                                AuditStream.SYSTEM,
                                failure.kind().isOwnError()
                                        ? WorkflowAuditEvents.STEP_FAILED
                                        : WorkflowAuditEvents.MODEL_FAILED)
                        .with("element", row.getString("element"))
                        .with("initiative", row.getString("initiative"))
                        .reference(row.getString("model")))
                .optional();
    }
}
