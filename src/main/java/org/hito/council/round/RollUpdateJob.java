package org.hito.council.round;

import java.util.UUID;
import org.hito.council.body.SeatsChanged;
import org.hito.platform.scheduling.OnTheHour;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Updates open rounds after changes that no seat command announces: a substitute's last day has passed, or an account has changed.
 * Ballots do not depend on this job, because each one is checked against the seat's current occupants.
 */
@Component
class RollUpdateJob {

    private final RoundTable rounds;
    private final ApplicationEventPublisher events;
    private final TransactionTemplate transaction;

    RollUpdateJob(RoundTable rounds, ApplicationEventPublisher events, TransactionTemplate transaction) {
        this.rounds = rounds;
        this.events = events;
        this.transaction = transaction;
    }

    @OnTheHour
    void run() {
        for (UUID body : rounds.bodiesWithOpenRounds()) {
            transaction.executeWithoutResult(status -> events.publishEvent(new SeatsChanged(body)));
        }
    }
}
