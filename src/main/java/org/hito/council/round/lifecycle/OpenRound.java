package org.hito.council.round.lifecycle;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Body;
import org.hito.council.body.BodyTable;
import org.hito.council.body.Seat;
import org.hito.council.item.Item;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.insession.NoteAttendance;
import org.hito.council.round.roll.ItemAuthors;
import org.hito.council.round.roll.WithdrawCandidates;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.VoteCall;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Opens a voting round on a matter: freezes the voter roll, the rule and the text, and sets the deadline. */
@Component
public class OpenRound {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final BodyTable bodies;
    private final FirmsOfCluster firms;
    private final ItemAuthors authors;
    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final SessionLookup session;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;
    private final WithdrawCandidates withdrawCandidates;

    OpenRound(
            RoundTable rounds,
            RoundWriter writer,
            BodyTable bodies,
            FirmsOfCluster firms,
            ItemAuthors authors,
            WorkingDays days,
            CommunityCalendar calendar,
            SessionLookup session,
            CouncilAuditWriter auditLog,
            ApplicationEventPublisher events,
            Clock clock,
            WithdrawCandidates withdrawCandidates) {
        this.rounds = rounds;
        this.writer = writer;
        this.bodies = bodies;
        this.firms = firms;
        this.authors = authors;
        this.days = days;
        this.calendar = calendar;
        this.session = session;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
        this.withdrawCandidates = withdrawCandidates;
    }

    /**
     * Opens the round at the session that has the matter open, or else as a written vote.
     *
     * @return the seats that may vote, in their order
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<UUID> execute(UUID itemId) {
        return execute(itemId, session.isOpen(itemId));
    }

    /** @param inSession presence is noted by {@link NoteAttendance} and makes the quorum where the rule says so */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<UUID> execute(UUID itemId, boolean inSession) {
        Item item = rounds.item(itemId).orElseThrow(() -> new NotFound("problem.item-not-found"));
        Instant now = clock.instant();
        Optional<Round> before = rounds.lockLast(itemId);
        if (before.filter(it -> it.end().status() == RoundStatus.WITHDRAWN).isPresent()) {
            // An adjourned item was recalled. Without voters, its process goes straight to its end.
            return List.of();
        }
        Optional<Round> goesOn = before.filter(round -> !inSession && resumesWrittenVote(round, now));
        before.filter(Round::held).ifPresent(round -> resume(round, now));
        Body body = bodies.get(item.body(), calendar.dayOf(now));
        CouncilRule rule = body.rule();
        var start = new Round.Start(
                UUID.randomUUID(),
                item,
                before.map(Round::number).orElse(0) + 1,
                rule,
                body.ruleVersion(),
                new VoteCall(
                        inSession, before.filter(Round::isFollowedBySecondCall).isPresent()),
                item.text(),
                goesOn.map(OpenRound::justAfter).orElse(now),
                goesOn.map(Round::deadline).orElseGet(() -> days.endOfWorkingDay(rule.workingDaysOpen(), now)),
                null,
                item.secret());
        List<RollSeat> roll = roll(item, rule, now);
        Round round = new Round(start, roll, Round.End.OPEN, null, false);
        writer.add(round);
        auditLog.opened(round);
        withdrawCandidates.withdrawIneligible(round);
        events.publishEvent(new RoundOpened(round.id(), round.number(), itemId, item.initiative(), item.phase()));
        return round.roll().stream()
                .filter(RollSeat::mayVote)
                .map(RollSeat::seat)
                .toList();
    }

    /**
     * Whether a written vote, postponed to a session that did not reach it, resumes with its original deadline, which must
     * not have passed.
     */
    private boolean resumesWrittenVote(Round before, Instant now) {
        return before.held() && before.deadline().isAfter(now) && rounds.isPutOffToSession(before.id());
    }

    /** Rounds are distinguished by their opening time. */
    private static Instant justAfter(Round before) {
        return before.openedAt().plusMillis(1);
    }

    private void resume(Round adjourned, Instant now) {
        adjourned.markResumed(now);
        writer.end(adjourned);
        auditLog.resumed(adjourned, null);
        Item item = adjourned.item();
        events.publishEvent(new RoundResumed(adjourned.id(), item.id(), item.initiative(), item.phase()));
    }

    private List<RollSeat> roll(Item item, CouncilRule rule, Instant now) {
        Map<UUID, RollSeat.Recusal> conflicts = rounds.lastingConflicts(item.id());
        Set<UUID> never = authors.of(item);
        KnownFirms known = item.initiative() == null || item.parties().isEmpty()
                ? KnownFirms.NONE
                : firms.known(item.initiative());
        return bodies.seats(item.body(), calendar.dayOf(now)).stream()
                .map(seat -> new RollSeat(
                        seat.id(),
                        seat.ordinal(),
                        seat.position(),
                        seat.institution(),
                        seat.sector(),
                        seat.holder(),
                        rule.substitutes() ? substitute(seat, never, conflicts) : null,
                        false,
                        item.hasParty(seat.institution(), known),
                        recusal(seat, never, conflicts, now),
                        null,
                        null,
                        List.of(),
                        null,
                        false,
                        null))
                .toList();
    }

    /** A person who could not vote for their own seat cannot vote as a substitute either. */
    private static @Nullable UUID substitute(Seat seat, Set<UUID> never, Map<UUID, RollSeat.Recusal> conflicts) {
        Seat.Substitute substitute = seat.substitute();
        return substitute == null
                        || seat.holder() == null
                        || never.contains(substitute.person())
                        || conflicts.containsKey(substitute.person())
                ? null
                : substitute.person();
    }

    private static RollSeat.@Nullable Recusal recusal(
            Seat seat, Set<UUID> never, Map<UUID, RollSeat.Recusal> conflicts, Instant now) {
        UUID holder = seat.holder();
        if (holder == null) {
            return null;
        }
        return never.contains(holder) ? new RollSeat.Recusal(RecusalKind.OWN_ITEM, null, now) : conflicts.get(holder);
    }
}
