package org.hito.workflow.step;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Team;
import org.hito.platform.AsOfTime;
import org.hito.platform.sql.Rows;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.task.TaskWithdrawn;
import org.hito.workflow.task.step.PlannedTask;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the drafts of steps that have no task. A task reads its step's draft until it has one of its own. */
@Component
public class StepDraftTable {

    /** A draft without its answers, and the model whose form it was written in. */
    public record Summary(
            String partOf,
            String form,
            String processDefinition,
            UUID savedBy,
            Instant savedAt,
            @Nullable String mergeState) {

        public boolean hasConflicts() {
            return mergeState != null && Draft.hasConflicts(mergeState);
        }
    }

    private static final String REPLACING = """
            ON CONFLICT (initiative, part_of, form) DO UPDATE
            SET process_definition = excluded.process_definition, data = excluded.data, merge_state = excluded.merge_state,
              saved_by = excluded.saved_by, saved_at = excluded.saved_at
            """;

    private static final String INSERT =
            "INSERT INTO inbox_step_draft (initiative, part_of, form, process_definition, data, merge_state, saved_by, saved_at) ";

    private static final String OF_STEP = " WHERE initiative = :initiative AND part_of = :partOf AND form = :form";

    private final JdbcClient jdbc;

    StepDraftTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The drafts of an initiative's steps and open tasks, newest first. Drafts have no past, so an earlier date has none. */
    public List<Summary> in(UUID initiative) {
        if (AsOfTime.read() != null) {
            return List.of();
        }
        return jdbc.sql("""
                        SELECT part_of, form, process_definition, saved_by, saved_at, merge_state
                        FROM inbox_step_draft WHERE initiative = :initiative
                        UNION ALL SELECT coalesce(t.part_of, t.process), t.form, t.process_definition, d.saved_by, d.saved_at, d.merge_state
                        FROM inbox_task t JOIN inbox_draft d ON d.task = t.id
                        WHERE t.business_key = :key AND t.state = 'OPEN' AND t.routing IS NULL
                        ORDER BY saved_at DESC
                        """)
                .param("initiative", initiative)
                .param("key", initiative.toString())
                .query(Rows.of(Summary.class))
                .list();
    }

    /**
     * The newest of the drafts that {@link #in} lists for a form, if this person is in the initiative's team.
     *
     * @param except the groups of steps to leave out
     */
    Optional<StoredDraft> ofTeam(UUID initiative, String form, UUID person, List<String> except) {
        return jdbc.sql("""
                        SELECT * FROM (
                          SELECT data, merge_state, saved_by, saved_at, true AS changes_only
                          FROM inbox_step_draft WHERE initiative = :initiative AND form = :form AND part_of <> ALL (:except)
                          UNION ALL SELECT d.data, d.merge_state, d.saved_by, d.saved_at, false
                          FROM inbox_task t JOIN inbox_draft d ON d.task = t.id
                          WHERE t.business_key = :key AND t.form = :form AND t.state = 'OPEN' AND t.routing IS NULL) drafts
                        WHERE :person IN (SELECT person FROM %s WHERE initiative = :initiative)
                        ORDER BY saved_at DESC LIMIT 1
                        """.formatted(Team.TODAY))
                .param("initiative", initiative)
                .param("key", initiative.toString())
                .param("form", form)
                .param("person", person)
                .param("except", except.toArray(String[]::new))
                .query(Rows.of(StoredDraft.class))
                .optional();
    }

    /** @param task the step's open task, whose own draft comes first */
    Optional<StoredDraft> find(PlannedTask step, @Nullable String task) {
        return statement(step, """
                        SELECT data, merge_state, saved_by, saved_at, false AS changes_only FROM inbox_draft WHERE task = :task
                        UNION ALL SELECT data, merge_state, saved_by, saved_at, true FROM inbox_step_draft
                        """ + OF_STEP + " ORDER BY changes_only LIMIT 1")
                .param("task", Objects.toString(task, ""))
                .query(Rows.of(StoredDraft.class))
                .optional();
    }

    void put(PlannedTask step, StoredDraft draft) {
        statement(
                        step,
                        INSERT + "VALUES (:initiative, :partOf, :form, :definition, :data, :state, :person, :at) "
                                + REPLACING)
                .param("data", draft.data())
                .param("state", draft.mergeState())
                .param("person", draft.savedBy())
                .param("at", Timestamp.from(draft.savedAt()))
                .update();
    }

    /**
     * Turns a task's draft into the draft of its step, unless its last writer keeps the task.
     *
     * @param ofTeam whether only the team could write it. Otherwise its last writer must be a member
     */
    public void keep(TaskWithdrawn withdrawn, boolean ofTeam) {
        statement(PlannedTask.of(withdrawn.task()), """
                        WITH moved AS (
                          DELETE FROM inbox_draft WHERE task = :task AND saved_by <> ALL (:remaining)
                            AND (:ofTeam OR saved_by IN (SELECT person FROM %s WHERE initiative = :initiative))
                          RETURNING *)
                        %s SELECT :initiative, :partOf, :form, :definition, data, merge_state, saved_by, saved_at FROM moved %s
                        """.formatted(Team.TODAY, INSERT, REPLACING))
                .param("task", withdrawn.task().id())
                .param("remaining", withdrawn.remaining().toArray(UUID[]::new))
                .param("ofTeam", ofTeam)
                .update();
    }

    public boolean has(PlannedTask step) {
        return find(step, null).isPresent();
    }

    void delete(PlannedTask step) {
        statement(step, "DELETE FROM inbox_step_draft" + OF_STEP).update();
    }

    public void deleteAll(UUID initiative, String partOf) {
        jdbc.sql("DELETE FROM inbox_step_draft WHERE initiative = ? AND part_of = ?")
                .params(initiative, partOf)
                .update();
    }

    private JdbcClient.StatementSpec statement(PlannedTask step, String sql) {
        return jdbc.sql(sql)
                .param("initiative", step.initiative())
                .param("partOf", step.partOf())
                .param("form", step.form())
                .param("definition", step.definition());
    }
}
