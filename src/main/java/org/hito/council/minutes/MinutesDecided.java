package org.hito.council.minutes;

import java.util.UUID;
import org.hito.council.round.AgendaItems;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * What follows when a body has voted on minutes. Plainly approved, they stand; with anything to change, conditions included, they go
 * back to those who word them, since approved words no longer change.
 */
@Component
public class MinutesDecided {

    private final MinutesPoints points;
    private final ApproveMinutes approve;
    private final TakeRemarks remarks;
    private final RoundList rounds;
    private final AgendaItems items;

    MinutesDecided(
            MinutesPoints points, ApproveMinutes approve, TakeRemarks remarks, RoundList rounds, AgendaItems items) {
        this.points = points;
        this.approve = approve;
        this.remarks = remarks;
        this.rounds = rounds;
        this.items = items;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        points.minutes(event.item()).ifPresent(minutes -> {
            boolean carried = event.outcome() == Outcome.APPROVED;
            points.end(event.item(), carried ? event.round() : null);
            if (carried) {
                approve.byBody(minutes, event.round());
            } else {
                returned(minutes, rounds.get(event.round()));
            }
        });
    }

    private void returned(UUID minutes, Round round) {
        round.roll().stream()
                .map(RollSeat::counted)
                .filter(it -> it != null && it.grounds() != null)
                .forEach(it -> remarks.take(minutes, it.person(), String.valueOf(it.grounds()), it.castAt()));
    }

    /** Whoever presided was faster than the next session: nothing is left to ask. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(MinutesApproved event) {
        points.item(event.minutes()).ifPresent(item -> {
            points.end(item, null);
            items.wasHeard(item);
        });
    }
}
