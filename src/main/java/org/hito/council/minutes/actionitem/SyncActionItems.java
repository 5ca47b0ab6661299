package org.hito.council.minutes.actionitem;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.minutes.Minutes;
import org.hito.platform.CurrentUser;
import org.hito.workflow.engine.Processes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Updates the action items (agreed tasks) of an agenda item after its draft minutes were edited. It starts a follow-up
 * process for each new one, drops those that were removed and leaves the others unchanged.
 */
@Component
public class SyncActionItems {

    static final String PROCESS = "agreed-task";

    private final ActionItemTable table;
    private final ActionItemAuditWriter auditLog;
    private final Processes processes;
    private final CurrentUser currentUser;
    private final Clock clock;

    SyncActionItems(
            ActionItemTable table,
            ActionItemAuditWriter auditLog,
            Processes processes,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.processes = processes;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Returns the action items by agenda item, in the order in which they were agreed. */
    public List<ActionItem> of(UUID minutes) {
        return table.of(minutes);
    }

    /**
     * @param minutes locked
     * @return whether anything changed
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(Minutes minutes, int point, List<ActionItemDetails> wanted) {
        List<ActionItemDetails> fresh = new ArrayList<>(wanted);
        List<ActionItem> gone = table.of(minutes.id()).stream()
                .filter(it -> it.point() == point)
                .filter(it -> !fresh.remove(it.what()))
                .toList();
        gone.forEach(it -> drop(it));
        fresh.forEach(it -> begin(minutes, point, it));
        return !gone.isEmpty() || !fresh.isEmpty();
    }

    private void begin(Minutes minutes, int point, ActionItemDetails what) {
        ActionItem task = new ActionItem(
                UUID.randomUUID(),
                minutes.id(),
                minutes.body(),
                point,
                what,
                what.person() == null ? minutes.secretary() : what.person(),
                clock.instant(),
                AgreedStatus.OPEN,
                null);
        table.add(task);
        auditLog.agreed(task);
        processes.start(PROCESS, task.id().toString(), Map.of());
    }

    private void drop(ActionItem task) {
        Instant now = clock.instant();
        table.settle(task.id(), AgreedStatus.DROPPED, new ActionItem.Outcome(null, currentUser.person(), now));
        auditLog.dropped(task, now);
        processes.sendMessage("council.agreed-task-dropped", PROCESS, task.id().toString(), Map.of());
    }
}
