package org.hito.council.condition;

import java.util.List;
import java.util.Map;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * Cleans up when an overdue condition of an approval is met late, waived or extended: withdraws its reminder and lapse
 * notifications and ends the effects of the lapse.
 */
@Component
class LapseCleanup {

    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;

    LapseCleanup(InAppNotifications inAppNotifications, ApplicationEventPublisher events) {
        this.inAppNotifications = inAppNotifications;
        this.events = events;
    }

    /** @param condition its state before the change */
    void clear(TrackedCondition condition) {
        for (String notificationKind : List.of(LapseCondition.NEAR, LapseCondition.LAPSED)) {
            inAppNotifications.withdraw(
                    notificationKind,
                    condition.initiative(),
                    Map.of("text", condition.text(), "title", condition.title()));
        }
        if (condition.lapsed() != null) {
            events.publishEvent(new LapseResolved(condition.id(), condition.item(), condition.text()));
        }
    }
}
