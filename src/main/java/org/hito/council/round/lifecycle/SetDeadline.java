package org.hito.council.round.lifecycle;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The chair sets the date and time at which a written vote closes. It is never today, so that nobody is taken by surprise, and no
 * later than the body's rule allows.
 */
@CommandRoute(
        name = "set-deadline",
        summary = "Set when a written vote closes, from tomorrow to the last day that the rule allows",
        page = "/rounds/{id}/deadline",
        operation = "deadline_set",
        optionalBody = true,
        may = "deadline",
        notice = "council.deadline.set",
        errors = CommandRoute.Errors.ALL)
public class SetDeadline implements InputCommand<RoundContext, VoteDeadlineRequest, None>, InlineEdit<RoundContext> {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final WorkingDays days;
    private final DateFormatter dateFormatter;
    private final Clock clock;

    SetDeadline(
            RoundTable rounds,
            RoundWriter writer,
            RoundProcess process,
            CouncilAuditWriter auditLog,
            CommunityCalendar calendar,
            WorkingDays days,
            DateFormatter dateFormatter,
            Clock clock) {
        this.rounds = rounds;
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.days = days;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asChair();
    }

    @Override
    public List<EditField> fields(RoundContext context, Target posted) {
        OffsetDateTime deadline = calendar.at(context.round().deadline());
        return List.of(
                EditField.of("date", "council.deadline.date", deadline.toLocalDate()),
                EditField.of(
                        "time", "council.deadline.time", deadline.toLocalTime().truncatedTo(ChronoUnit.MINUTES)),
                EditField.of("grounds", "moved.ask", null));
    }

    @Override
    public ChangeLog changes(RoundContext context) {
        Item item = context.round().item();
        AuditStream stream = AuditStream.initiativeOrBody(item.initiative(), item.body());
        return ChangeLog.of(stream, CouncilAuditEvents.DEADLINE_SET, CouncilAuditEvents.DEADLINE_MOVED)
                .about(context.round().id());
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        return context.whileOpen()
                .unless(round.isOver(context.reader().now()), () -> new StateConflict("problem.round-over"))
                .unless(round.call().inSession(), () -> new StateConflict("problem.round-at-session"))
                .unless(
                        round.open() && !latest(round).isAfter(calendar.endOf(calendar.today())),
                        () -> new StateConflict("problem.deadline-late", dateFormatter.moment(latest(round))));
    }

    @Override
    public None execute(RoundContext context, VoteDeadlineRequest input, InputCheck check) {
        LocalDate day = check.day("date", input.date());
        LocalTime time = check.optionalTime("time", input.time(), "17:00");
        String grounds = check.grounds(input.grounds());
        check.validate();
        Instant deadline = time == null ? calendar.endOf(day) : calendar.at(day, time);
        within(context.round(), deadline, context.reader().now()).require();
        move(context.round(), deadline, grounds);
        return None.NONE;
    }

    /** Sets the deadline of a matter that a session passes to a written vote. The caller has checked the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void ofLeftOut(UUID item, Instant deadline) {
        Round round = rounds.lockLast(item).orElseThrow(() -> new NotFound("problem.round-not-found"));
        if (round.open()) {
            within(round, deadline, clock.instant()).require();
            move(round, deadline, null);
        }
    }

    private Permission within(Round round, Instant deadline, Instant now) {
        Instant latest = latest(round);
        return Permission.granted()
                .unless(
                        !deadline.isAfter(calendar.endOf(calendar.dayOf(now))),
                        () -> StateConflict.harmless("problem.deadline-today"))
                .unless(
                        deadline.isBefore(round.deadline()) && round.hasUntoldPhoneVote(),
                        () -> new StateConflict("problem.phone-vote-untold"))
                .unless(
                        deadline.isAfter(latest),
                        () -> new StateConflict("problem.deadline-late", dateFormatter.moment(latest)));
    }

    private void move(Round round, Instant deadline, @Nullable String grounds) {
        writer.moveDeadline(round.id(), deadline);
        auditLog.deadlineSet(round, deadline, grounds);
        process.deadlineMoved(round.item().id(), deadline);
    }

    /** The last day of a written vote that opens now. */
    public LocalDate latest(CouncilRule rule) {
        return calendar.dayOf(days.endOfWorkingDay(rule.workingDaysOpen(), clock.instant()));
    }

    /** The latest deadline that the rule allows. A vote retains any extension that it got while its initiative was on hold. */
    private Instant latest(Round round) {
        Instant ruled = days.endOfWorkingDay(round.rule().workingDaysOpen(), round.openedAt());
        return ruled.isAfter(round.deadline()) ? ruled : round.deadline();
    }
}
