package org.hito.council.minutes.approval;

import java.util.UUID;
import org.hito.council.minutes.MinutesApprovalTable;
import org.hito.council.minutes.MinutesApproved;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.lifecycle.RoundClosed;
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

    private final MinutesApprovalTable approvalTable;
    private final ApproveMinutes approve;
    private final VoteRemarksAsComments remarks;
    private final RoundList rounds;
    private final AgendaVoteTransfers voteTransfers;

    MinutesVoteListener(
            MinutesApprovalTable approvalTable,
            ApproveMinutes approve,
            VoteRemarksAsComments remarks,
            RoundList rounds,
            AgendaVoteTransfers voteTransfers) {
        this.approvalTable = approvalTable;
        this.approve = approve;
        this.remarks = remarks;
        this.rounds = rounds;
        this.voteTransfers = voteTransfers;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        approvalTable.minutes(event.item()).ifPresent(minutes -> {
            boolean carried = event.outcome() == Outcome.APPROVED;
            approvalTable.end(event.item(), carried ? event.round() : null);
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
        approvalTable.item(event.minutes()).ifPresent(item -> {
            approvalTable.end(item, null);
            voteTransfers.markNoted(item);
        });
    }
}
