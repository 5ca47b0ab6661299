package org.hito.council.round;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.WorkingDays;
import org.hito.platform.web.Moments;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The chair says on which day and at which hour a written vote closes: never on the same day, so that nobody is taken by surprise, and
 * no later than the rule lets it stay open.
 */
@Component
public class SetDeadline implements RoundAct {

    private final RoundTable rounds;
    private final RoundAccess access;
    private final RoundStandings standings;
    private final RoundWriter writer;
    private final RoundToken token;
    private final CouncilTrail trail;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final Moments moments;
    private final Clock clock;

    SetDeadline(
            RoundTable rounds,
            RoundAccess access,
            RoundStandings standings,
            RoundWriter writer,
            RoundToken token,
            CouncilTrail trail,
            CommunityCalendar calendar,
            WorkingDays days,
            Moments moments,
            Clock clock) {
        this.rounds = rounds;
        this.access = access;
        this.standings = standings;
        this.writer = writer;
        this.token = token;
        this.trail = trail;
        this.calendar = calendar;
        this.days = days;
        this.moments = moments;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "deadline";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return reader.asChair(round)
                .unless(round.isOver(reader.now()), () -> new StateMoved("problem.round-over"))
                .unless(round.call().inSession(), () -> new StateMoved("problem.round-at-session"));
    }

    @Transactional
    public void execute(UUID id, Instant deadline) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).and(within(round, deadline, reader.now())).require();
        move(round, deadline);
    }

    /** For what a session leaves to a written vote: whoever leaves it out, and was asked for leave to, says until when. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void ofLeftOut(UUID item, Instant deadline) {
        Round round = rounds.lockLast(item).orElseThrow(() -> new NotFound("problem.round-not-found"));
        if (round.open()) {
            within(round, deadline, clock.instant()).require();
            move(round, deadline);
        }
    }

    private Permission within(Round round, Instant deadline, Instant now) {
        Instant latest = latest(round);
        return Permission.granted()
                .unless(
                        !deadline.isAfter(calendar.endOf(calendar.dayOf(now))),
                        () -> StateMoved.slip("problem.deadline-today"))
                .unless(
                        deadline.isAfter(latest),
                        () -> new StateMoved("problem.deadline-late", moments.moment(latest)));
    }

    private void move(Round round, Instant deadline) {
        writer.moveDeadline(round.id(), deadline);
        trail.deadlineSet(round, deadline);
        token.deadlineMoved(round.item().id(), deadline);
    }

    /** The last day of a written vote that opens now. */
    public LocalDate latest(CouncilRule rule) {
        return calendar.dayOf(days.endOfWorkingDay(rule.workingDaysOpen(), clock.instant()));
    }

    /** What the rule allows; a vote that rested with its initiative keeps the days that it was given for it. */
    private Instant latest(Round round) {
        Instant ruled = days.endOfWorkingDay(round.rule().workingDaysOpen(), round.openedAt());
        return ruled.isAfter(round.deadline()) ? ruled : round.deadline();
    }
}
