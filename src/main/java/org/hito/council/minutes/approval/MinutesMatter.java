package org.hito.council.minutes.approval;

import java.util.Set;
import java.util.UUID;
import org.hito.council.item.MatterType;
import org.hito.council.minutes.MinutesApprovalTable;
import org.hito.council.minutes.MinutesApproved;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundList;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Applies a body's vote on minutes. A plain approval approves them. Any requested change, including a condition, sends them
 * back to their editors, because approved text cannot change.
 */
@Component
class MinutesMatter implements MatterHandler {

    private final MinutesApprovalTable approvalTable;
    private final ApproveMinutes approve;
    private final VoteRemarksAsComments remarks;
    private final RoundList rounds;
    private final AgendaVoteTransfers voteTransfers;

    MinutesMatter(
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

    @Override
    public MatterType type() {
        return MatterType.MINUTES;
    }

    @Override
    public void decided(RoundClosed event) {
        approvalTable.minutes(event.item().id()).ifPresent(minutes -> {
            boolean carried = event.outcome() == Outcome.APPROVED;
            approvalTable.end(event.item().id(), carried ? event.round() : null);
            if (carried) {
                approve.byBody(minutes, event.round());
            } else {
                returned(minutes, rounds.get(event.round()));
            }
        });
    }

    @Override
    public Set<Vote> votes() {
        return Set.of(Vote.APPROVE, Vote.RETURN, Vote.ABSTAIN);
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
