package org.hito.workflow.task;

import static org.hito.audit.record.ReadRule.FORM;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.People;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record type and audit events of process tasks. */
@Component
public class TaskRecords implements RecordDeclaration {

    /** The draft, and what was last submitted in the same form. */
    private static final String FILES = """
            SELECT data FROM inbox_draft WHERE task = :task
            UNION ALL SELECT merge_state FROM inbox_draft WHERE task = :task AND merge_state IS NOT NULL
            UNION ALL SELECT concat(s.data, s.merge_state) FROM inbox_task t JOIN inbox_step_draft s USING (initiative, form) WHERE t.id = :task
            UNION ALL SELECT e.data FROM inbox_task t JOIN inbox_entry e ON e.business_key = t.business_key AND e.form = t.form
              WHERE t.id = :task
            """;

    private static final String STEP_FILES =
            "SELECT concat(data, merge_state) FROM inbox_step_draft WHERE initiative = CAST(:id AS uuid) AND form = :step";

    private final TaskQueries queries;
    private final TaskNames names;
    private final TaskCaptions captions;
    private final Audience audience;
    private final People people;

    TaskRecords(TaskQueries queries, TaskNames names, TaskCaptions captions, Audience audience, People people) {
        this.queries = queries;
        this.names = names;
        this.captions = captions;
        this.audience = audience;
        this.people = people;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.of("task", "inbox_task")
                        .notCompared(
                                "assignees and planned dates of tasks",
                                "They are work planning. Who completed a step, and when, is compared.")
                        .liveTable(TaskLiveTable.of(queries, names, captions, audience, people))
                        .readableBy(READERS)
                        .events(
                                WorkflowAuditEvents.TASK_CLAIMED,
                                WorkflowAuditEvents.TASK_CREATED,
                                WorkflowAuditEvents.TASK_GIVEN_BACK,
                                WorkflowAuditEvents.TASK_REASSIGNED,
                                WorkflowAuditEvents.TASK_SENT_TO_DIRECTOR,
                                WorkflowAuditEvents.TASK_REMINDER_SENT)
                        .events(ReadRule.TEAM, WorkflowAuditEvents.TASK_STEP_REMINDED)
                        .with(taskEvents())
                        .events(FORM, WorkflowAuditEvents.TASK_SUBMITTED)
                        .address("/tasks/{id}")
                        .files(PageFiles.onPage("/tasks/{task}", FILES)
                                .ofInitiative("SELECT initiative FROM inbox_task WHERE id = :task"))
                        .files(PageFiles.onPage("/initiatives/{id}/steps/{step}", STEP_FILES))
                        .files(PageFiles.onPage("/initiatives/{id}/steps/{step}/draft", STEP_FILES)),
                RecordType.withoutTable("process-history").events(WorkflowAuditEvents.AUDIT_EARLIER_STEPS_RECORDED));
    }

    private static PublishedEvents taskEvents() {
        return PublishedEvents.of("task", "/tasks/{task}", "task")
                .on("created", WorkflowAuditEvents.TASK_CREATED)
                .on("completed", WorkflowAuditEvents.TASK_SUBMITTED)
                .visibleToTeam();
    }

    public static AuditEntry entry(TaskRow task, String event) {
        AuditStream stream = AuditStream.initiativeOrSystem(task.initiative());
        return AuditEntry.of(stream, event)
                .with("task", task.id())
                .with("process", task.process())
                .with("element", task.element())
                .with("definition", task.kebab());
    }
}
