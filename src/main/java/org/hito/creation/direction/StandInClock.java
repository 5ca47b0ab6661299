package org.hito.creation.direction;

import org.hito.platform.scheduling.OnTheHour;
import org.springframework.stereotype.Component;

/** Ends the expired terms of acting directors. Runs every full hour, and so at midnight. */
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
