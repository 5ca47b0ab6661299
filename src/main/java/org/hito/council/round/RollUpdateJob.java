package org.hito.council.round;

import java.util.UUID;
import org.hito.council.body.SeatsChanged;
import org.hito.platform.scheduling.OnTheHour;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An hourly job that updates the voter lists of open council votes. It catches changes that publish no event: a
 * substitute's last day has passed, or a user account has changed. Ballots do not depend on this job, because each one
 * is checked against the seat's current holder and substitute.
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
