package org.hito.council.round.lifecycle;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.hito.council.item.Item;
import org.hito.council.round.BallotContent;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Dispute;
import org.hito.council.round.EndedBy;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Remark;
import org.hito.council.round.Round;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.recordedvote.DecisionDisputed;
import org.hito.council.round.recordedvote.PhonedVotes;
import org.hito.council.round.roll.WithdrawCandidates;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Tally;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Closes a council vote, writes the result to the audit log and publishes it as an event. The caller has locked the
 * vote's row, and advances the BPMN process afterwards.
 */
@Component
public class EndRound {

    /** Other modules store a ballot's reasons together with a label for their author, and that label is in Spanish. */
    private static final Locale OF_RECORD = Locale.forLanguageTag("es");

    private final RoundWriter writer;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final SessionLookup session;
    private final CurrentUser currentUser;
    private final PhonedVotes phoned;
    private final MessageSource texts;
    private final WithdrawCandidates withdrawCandidates;
    private final MatterHandlers matters;

    EndRound(
            RoundWriter writer,
            CouncilAuditWriter auditLog,
            ApplicationEventPublisher events,
            SessionLookup session,
            CurrentUser currentUser,
            PhonedVotes phoned,
            MessageSource texts,
            WithdrawCandidates withdrawCandidates,
            MatterHandlers matters) {
        this.writer = writer;
        this.auditLog = auditLog;
        this.events = events;
        this.session = session;
        this.currentUser = currentUser;
        this.phoned = phoned;
        this.texts = texts;
        this.withdrawCandidates = withdrawCandidates;
        this.matters = matters;
    }

    /**
     * Closes the round if nobody is left who may vote, or if no missing ballot could change the outcome. A round that waits for
     * everyone present closes with their last ballot instead. The session counts hands, so that members can object first.
     * For the same reason, a written vote waits until each member has been told of her phone vote.
     */
    public boolean closeIfSettled(Round round, Instant now) {
        Tally tally = round.tally();
        boolean waits = round.waitsForAllPresent();
        boolean complete = waits ? tally.quorum() && round.allPresentVoted() : tally.settled();
        if (tally.seats() > 0 && (!complete || session.hasHands(round.id()) || round.hasUntoldPhoneVote())) {
            return false;
        }
        return currentUser.asProcess(() -> {
            close(round, waits ? EndedBy.ALL_PRESENT_VOTED : EndedBy.SETTLED, null, now);
            return true;
        });
    }

    public void close(Round round, EndedBy by, @Nullable String grounds, Instant now) {
        withdrawCandidates.withdrawIneligible(round);
        phoned.count(round);
        if (round.secret() && round.tally().quorum()) {
            unseal(round, now);
        }
        Tally tally = round.close(by, grounds, now);
        writer.end(round);
        Item item = round.item();
        auditLog.ended(round, tally);
        Dispute.of(round).ifPresent(it -> events.publishEvent(new DecisionDisputed(round.id(), item, it)));
        if (round.held()) {
            events.publishEvent(new RoundAdjourned(round.id(), item.id(), item.initiative(), item.phase(), null));
            return;
        }
        Outcome outcome = tally.outcome();
        if (outcome == null) {
            events.publishEvent(
                    new RoundLapsed(round.id(), item.id(), item.initiative(), item.phase(), round.nobodyLeft()));
            return;
        }
        List<Remark> remarks =
                Remark.bySide(remarks(round, outcome), outcome, key -> texts.getMessage(key, null, OF_RECORD));
        String reasons = remarks.stream()
                .filter(it -> !it.grounds().isBlank())
                .map(it -> it.institution() + ": " + it.grounds())
                .collect(Collectors.joining("\n"));
        RoundClosed closed = new RoundClosed(round.id(), item, outcome, now, remarks, reasons, round.conditions());
        matters.of(item).decided(closed);
        events.publishEvent(closed);
    }

    /** A secret ballot can refuse a matter without any reasons. The team then reads that none were given. */
    private List<Remark> remarks(Round round, Outcome outcome) {
        String anonymous = texts.getMessage("council.secret", null, OF_RECORD);
        List<Remark> remarks = round.remarks(anonymous, texts.getMessage("council.secret.only-steps", null, OF_RECORD));
        boolean refused = outcome == Outcome.RETURNED || outcome == Outcome.REJECTED;
        return round.secret() && refused && remarks.isEmpty()
                ? List.of(new Remark(
                        anonymous, null, texts.getMessage("council.secret.no-grounds", null, OF_RECORD), List.of()))
                : remarks;
    }

    /** Unseals the ballots of a secret vote. Without a quorum they are never read. */
    private void unseal(Round round, Instant now) {
        List<BallotContent> votes = writer.open(round);
        if (votes.size() == round.tally().cast()) {
            round.revealSecretVotes(votes);
        } else {
            round.discardSecretBallots();
            writer.withdrawSecretBallots(round, now);
            auditLog.unreadable(round);
        }
    }
}
