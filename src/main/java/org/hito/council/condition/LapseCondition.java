package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Marks a condition of a council's approval as lapsed when its due date passes without evidence that it was met. It
 * also sends the earlier reminder to the person who has to meet it.
 */
@Component
public class LapseCondition {

    /** Notifications that are withdrawn when the condition is settled or extended; see {@link LapseCleanup}. */
    static final String NEAR = "council.condition-due";

    static final String LAPSED = "council.condition-lapsed";

    private final ConditionTable table;
    private final ConditionAuditWriter auditLog;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    LapseCondition(
            ConditionTable table,
            ConditionAuditWriter auditLog,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.clock = clock;
    }

    /** Lapses the condition. Returns whether that froze a project's money, in which case it may still be met late. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean execute(UUID id) {
        TrackedCondition condition = table.lock(id);
        Instant now = clock.instant();
        table.lapsed(id, now);
        auditLog.lapsed(condition, now);
        sendNotification(
                condition, LAPSED, List.of(owner(condition), InAppNotifications.key("chair", condition.body())));
        events.publishEvent(new ConditionLapsed(
                id,
                condition.item(),
                condition.kind(),
                condition.initiative(),
                condition.phase(),
                condition.body(),
                condition.owner(),
                condition.text(),
                condition.due()));
        return condition.stopsMoney();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void remind(UUID id) {
        TrackedCondition condition = table.lock(id);
        auditLog.reminded(condition);
        sendNotification(condition, NEAR, List.of(owner(condition)));
        events.publishEvent(
                new ConditionDue(id, condition.owner(), condition.initiative(), condition.text(), condition.due()));
    }

    private void sendNotification(TrackedCondition condition, String event, List<String> readers) {
        inAppNotifications.put(
                readers,
                event,
                Map.of(
                        "text",
                        condition.text(),
                        "title",
                        condition.title(),
                        "due",
                        condition.due().toString()),
                condition.initiative());
    }

    private static String owner(TrackedCondition condition) {
        return InAppNotifications.key("owner", condition.owner());
    }
}
