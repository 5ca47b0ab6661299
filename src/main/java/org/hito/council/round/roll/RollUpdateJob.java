package org.hito.council.round.roll;

import org.hito.council.round.RoundTable;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.springframework.stereotype.Component;

/**
 * An hourly job that updates the voter lists of open council votes. It catches changes that publish no event: a
 * substitute's last day has passed, or a user account has changed. Ballots do not depend on this job, because each one
 * is checked against the seat's current holder and substitute.
 */
@Component
class RollUpdateJob {

    private final RoundTable rounds;
    private final JobItems items;
    private final UpdateRolls rolls;

    RollUpdateJob(RoundTable rounds, JobItems items, UpdateRolls rolls) {
        this.rounds = rounds;
        this.items = items;
        this.rolls = rolls;
    }

    @OnTheHour
    void run() {

        items.forEach(
                "rolls",
                rounds.bodiesWithOpenRounds().stream()
                        .flatMap(it -> rounds.openIn(it).stream())
                        .toList(),
                it -> new JobItem(it.id(), it.item().initiative()),
                UpdateRolls::mayBeOutdated,
                it -> rolls.update(it.id()));
    }
}
