package org.hito.council.minutes.actionitem;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The assignee of an action item reports whether it was done. */
@Component
public class ReportActionItem {

    private final ActionItemTable table;
    private final ActionItemAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    ReportActionItem(ActionItemTable table, ActionItemAuditWriter auditLog, CurrentUser currentUser, Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Checks only the status; the task list checks who the assignee is. */
    Permission permission(ActionItem task) {
        return Permission.granted()
                .unless(
                        task.status() != AgreedStatus.OPEN,
                        () -> StateConflict.harmless("problem.agreed-task-settled"));
    }

    /** Loads an action item for its task, without an access check. */
    public ActionItem ofTask(UUID id) {
        return table.get(id);
    }

    /** Returns the texts of action items for the task list. */
    public Map<UUID, String> texts(Collection<UUID> ids) {
        return table.texts(ids);
    }

    @Transactional
    public void execute(UUID id, boolean done, String report) {
        ActionItem task = table.lock(id);
        permission(task).require();
        AgreedStatus status = done ? AgreedStatus.DONE : AgreedStatus.NOT_DONE;
        Instant now = clock.instant();
        table.settle(id, status, new ActionItem.Outcome(report, currentUser.person(), now));
        auditLog.reported(task, status, report, now);
    }
}
