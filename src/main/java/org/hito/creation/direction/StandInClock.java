package org.hito.creation.direction;

import org.hito.platform.scheduling.OnTheHour;
import org.springframework.stereotype.Component;

/** Looks at every full hour, and so at midnight, whether the last day of somebody who stands in is over. */
@Component
class StandInClock {

    private final EndStandIn end;

    StandInClock(EndStandIn end) {
        this.end = end;
    }

    @OnTheHour
    void endExpired() {
        end.over();
    }
}
