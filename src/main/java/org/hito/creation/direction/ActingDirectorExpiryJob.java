package org.hito.creation.direction;

import org.hito.platform.scheduling.OnTheHour;
import org.springframework.stereotype.Component;

/** Ends the expired terms of acting directors. Runs every full hour, and so at midnight. */
@Component
class ActingDirectorExpiryJob {

    private final EndActingDirector end;

    ActingDirectorExpiryJob(EndActingDirector end) {
        this.end = end;
    }

    @OnTheHour
    void endExpired() {
        end.endExpired();
    }
}
