package org.hito.history;

import java.util.Optional;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the process model version that created a task, from the audit entry of the task's creation. */
@Component
public class TaskModelVersion {

    private final History history;

    TaskModelVersion(History history) {
        this.history = history;
    }

    /** Key and version, or null for an entry that is about no task or names the model itself. */
    public @Nullable String of(HistoryEntry entry) {
        return Optional.ofNullable(entry.data())
                .filter(it ->
                        entry.event().startsWith("task.") && !entry.event().equals(WorkflowAuditEvents.TASK_CREATED))
                .map(it -> it.get("task"))
                .flatMap(it -> history.find(
                        new AuditStream(entry.stream()), WorkflowAuditEvents.TASK_CREATED, "task", String.valueOf(it)))
                .map(HistoryEntry::reference)
                .orElse(null);
    }
}
