package org.hito.council.condition;

import java.util.List;
import java.util.Map;
import org.hito.workflow.task.Notices;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/**
 * Withdraws the reminder and lapse notifications and ends the effects of a lapse when a condition is met late, waived or
 * extended.
 */
@Component
class LapseCleanup {

    private final Notices notices;
    private final ApplicationEventPublisher events;

    LapseCleanup(Notices notices, ApplicationEventPublisher events) {
        this.notices = notices;
        this.events = events;
    }

    /** @param condition its state before the change */
    void clear(TrackedCondition condition) {
        for (String told : List.of(LapseCondition.NEAR, LapseCondition.LAPSED)) {
            notices.withdraw(
                    told, condition.initiative(), Map.of("text", condition.text(), "title", condition.title()));
        }
        if (condition.lapsed() != null) {
            events.publishEvent(new LapseResolved(condition.id(), condition.item(), condition.text()));
        }
    }
}
