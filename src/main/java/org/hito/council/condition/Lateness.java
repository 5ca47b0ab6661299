package org.hito.council.condition;

import java.util.List;
import java.util.Map;
import org.hito.workflow.task.Notices;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;

/** Ends what a lapse and the reminder before it have begun, when its condition is met late, waived or given more time after all. */
@Component
class Lateness {

    private final Notices notices;
    private final ApplicationEventPublisher events;

    Lateness(Notices notices, ApplicationEventPublisher events) {
        this.notices = notices;
        this.events = events;
    }

    /** @param condition as it stood before */
    void over(FollowedCondition condition) {
        for (String told : List.of(LapseCondition.NEAR, LapseCondition.LAPSED)) {
            notices.withdraw(
                    told, condition.initiative(), Map.of("text", condition.text(), "title", condition.title()));
        }
        if (condition.lapsed() != null) {
            events.publishEvent(new LapseMadeGood(condition.id(), condition.item(), condition.text()));
        }
    }
}
