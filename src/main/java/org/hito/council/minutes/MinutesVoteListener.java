package org.hito.council.minutes;

import java.util.UUID;
import org.hito.council.round.AgendaVoteTransfers;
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
 * Applies a body's vote on minutes. A plain approval approves them. Any requested change, including a condition, sends them
 * back to their editors, because approved text cannot change.
 */
@Component
class MinutesVoteListener {

    private final MinutesApprovalTable points;
    private final ApproveMinutes approve;
    private final VoteRemarksAsComments remarks;
    private final RoundList rounds;
    private final AgendaVoteTransfers items;

    MinutesVoteListener(
            MinutesApprovalTable points,
            ApproveMinutes approve,
            VoteRemarksAsComments remarks,
            RoundList rounds,
            AgendaVoteTransfers items) {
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
                .forEach(it -> remarks.addComment(minutes, it.person(), String.valueOf(it.grounds()), it.castAt()));
    }

    /** Closes the pending matter if the chair approved the minutes before the next session. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(MinutesApproved event) {
        points.item(event.minutes()).ifPresent(item -> {
            points.end(item, null);
            items.markNoted(item);
        });
    }
}
