package org.hito.council.session.attendance;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.command.EditField;
import org.hito.command.Target;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Officers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionTable;
import org.hito.council.session.SessionWriter;
import org.hito.council.session.officer.OfficerCorrection;
import org.hito.council.session.officer.SessionOfficers;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Corrects the attendance of a closed session, unless the correction contradicts what else is on record. */
@Component
public class AttendanceCorrections {

    /**
     * @param stay the period to correct, from 1, or null to replace all periods of the seat
     * @param arrived null for the start of the session
     * @param left null for its end
     * @param replacement who acted as chair or secretary while this person was absent, or null
     */
    public record Correction(
            UUID seat,
            @Nullable Integer stay,
            AttendanceChoice choice,
            @Nullable LocalTime arrived,
            @Nullable LocalTime left,
            @Nullable UUID replacement,
            String grounds) {}

    private final SessionTable table;
    private final SessionWriter writer;
    private final SessionAuditWriter auditLog;
    private final RoundList rounds;
    private final SessionOfficers officers;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;
    private final CurrentUser currentUser;
    private final Clock clock;

    AttendanceCorrections(
            SessionTable table,
            SessionWriter writer,
            SessionAuditWriter auditLog,
            RoundList rounds,
            SessionOfficers officers,
            CommunityCalendar calendar,
            DateFormatter dateFormatter,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.writer = writer;
        this.auditLog = auditLog;
        this.rounds = rounds;
        this.officers = officers;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** The stored values of the form that corrects one period of a seat. */
    public List<EditField> fields(UUID session, Target posted) {
        List<AttendancePeriod> stays = table.get(session).seats().stream()
                .filter(it -> it.seat().toString().equals(posted.parameter("seat")))
                .flatMap(it -> it.attendancePeriods().stream())
                .toList();
        String number = Objects.requireNonNullElse(posted.parameter("stay"), "1");
        Optional<AttendancePeriod> stay = IntStream.range(0, stays.size())
                .filter(i -> number.equals(String.valueOf(i + 1)))
                .mapToObj(stays::get)
                .findFirst();
        Function<Instant, LocalTime> time = it -> calendar.at(it).toLocalTime().truncatedTo(ChronoUnit.MINUTES);
        return List.of(
                EditField.choice(
                        "mode",
                        "council.session.attendance",
                        stay.map(AttendancePeriod::choice).orElse(AttendanceChoice.ABSENT),
                        "AttendanceChoice"),
                EditField.of(
                        "arrived",
                        "council.attendance.arrived",
                        stay.map(AttendancePeriod::from).map(time).orElse(null)),
                EditField.of(
                        "left",
                        "council.attendance.left",
                        stay.map(AttendancePeriod::until).map(time).orElse(null)),
                EditField.of("replacement", "council.attendance.replacement", null),
                EditField.of("grounds", "council.grounds", null));
    }

    /** The caller has locked the session's draft minutes and checked the permission. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void apply(UUID id, Correction correction) {
        Session session = table.get(id);
        SessionSeat before = session.seats().stream()
                .filter(it -> it.seat().equals(correction.seat()))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.seat-not-found"));
        SessionSeat after = before.withAttendancePeriods(stays(session, before, correction));
        if (after.attendancePeriods().equals(before.attendancePeriods())) {
            throw StateConflict.harmless("problem.attendance-unchanged");
        }
        List<SessionSeat> seats = session.seats().stream()
                .map(it -> it.equals(before) ? after : it)
                .toList();
        requireSameVotes(session, after, seats);
        Officers terms = new OfficerCorrection(session, before, after, correction.replacement()).apply();
        if (!AttendanceConsistencyCheck.keepsEarlyStart(session, before, after)) {
            throw new StateConflict("problem.attendance-contradicts-early-start");
        }
        writer.attend(id, List.of(after));
        officers.store(session, terms);
        writer.remark(
                id,
                new SessionRemark(
                        currentUser.person(),
                        clock.instant(),
                        correction.grounds(),
                        corrected(before, after, correction),
                        correction.choice()));
        auditLog.attendanceCorrected(session, before, after, seats, correction.grounds());
    }

    /** Whom the note names: the person whose period it was or, where a substitute attended, the holder. */
    private static UUID corrected(SessionSeat before, SessionSeat after, Correction correction) {
        boolean absent = correction.choice() == AttendanceChoice.ABSENT;
        List<AttendancePeriod> others = (absent ? after : before).attendancePeriods();
        AttendancePeriod changed = (absent ? before : after)
                .attendancePeriods().stream()
                        .filter(it -> !others.contains(it))
                        .findFirst()
                        .orElse(null);
        if (changed == null) {
            return Objects.requireNonNull(after.person());
        }
        return absent ? changed.person() : Objects.requireNonNullElse(changed.represents(), changed.person());
    }

    private void requireSameVotes(Session session, SessionSeat seat, List<SessionSeat> seats) {
        Map<UUID, Integer> places = session.agenda().stream()
                .filter(it -> it.round() != null)
                .collect(Collectors.toMap(it -> Objects.requireNonNull(it.round()), AgendaPoint::place));
        for (Round round : rounds.all(List.copyOf(places.keySet()))) {
            int place = Objects.requireNonNull(places.get(round.id()));
            if (!AttendanceConsistencyCheck.keepsBallot(round, seat)) {
                throw new StateConflict("problem.attendance-contradicts-vote", seat.institution(), place);
            }
            if (!AttendanceConsistencyCheck.keepsResult(round, seats)) {
                throw new StateConflict("problem.attendance-contradicts-quorum", place);
            }
            if (!AttendanceConsistencyCheck.keepsFullTurnout(round)) {
                throw new StateConflict("problem.attendance-contradicts-turnout", place);
            }
        }
    }

    private List<AttendancePeriod> stays(Session session, SessionSeat seat, Correction correction) {
        Integer number = correction.stay();
        if (number != null && (number < 1 || number > seat.attendancePeriods().size())) {
            throw new BadInput("problem.attendance-period-unknown");
        }
        List<AttendancePeriod> stays = new ArrayList<>(number == null ? List.of() : seat.attendancePeriods());
        AttendancePeriod replaced = number == null ? null : stays.remove(number - 1);
        if (correction.choice() != AttendanceChoice.ABSENT) {
            stays.add(stay(session, seat, replaced, correction));
        }
        stays.sort(Comparator.comparing(AttendancePeriod::from));
        for (int i = 1; i < stays.size(); i++) {
            Instant left = stays.get(i - 1).until();
            if (left == null || left.isAfter(stays.get(i).from())) {
                throw new BadInput("problem.attendance-periods-overlap");
            }
        }
        return stays;
    }

    private AttendancePeriod stay(
            Session session, SessionSeat seat, @Nullable AttendancePeriod replaced, Correction correction) {
        Instant started = Objects.requireNonNull(session.started());
        Instant ended = Objects.requireNonNull(session.ended());
        Instant from = correction.arrived() == null
                ? started
                : moment(
                        correction.arrived(),
                        started,
                        seat.attendancePeriods().stream().map(AttendancePeriod::from));
        Instant until = correction.left() == null
                ? null
                : moment(
                        correction.left(),
                        started,
                        seat.attendancePeriods().stream().flatMap(it -> Stream.ofNullable(it.until())));
        if (from.isAfter(ended) || (until != null && (until.isBefore(from) || until.isAfter(ended)))) {
            throw new BadInput("problem.attendance-times", dateFormatter.time(started), dateFormatter.time(ended));
        }
        AttendanceChoice choice = correction.choice();
        boolean substitute = choice.bySubstitute();
        if (replaced != null && substitute == (replaced.mode() == AttendanceMode.SUBSTITUTE)) {
            return AttendancePeriod.of(choice, replaced.person(), from, until, replaced.represents());
        }
        UUID person = substitute ? seat.substitute() : seat.holder();
        if (person == null) {
            throw new StateConflict("problem.cannot-attend." + choice.mode(), seat.institution());
        }
        return AttendancePeriod.of(choice, person, from, until, seat.holder());
    }

    /** A time that was not changed keeps its recorded seconds. A time before the start means the next day. */
    private Instant moment(LocalTime time, Instant started, Stream<Instant> recorded) {
        LocalDate day = calendar.dayOf(started);
        return Stream.concat(recorded, Stream.of(started))
                .filter(it -> calendar.at(it)
                        .toLocalTime()
                        .truncatedTo(ChronoUnit.MINUTES)
                        .equals(time))
                .findFirst()
                .orElseGet(() -> calendar.at(calendar.at(day, time).isBefore(started) ? day.plusDays(1) : day, time));
    }
}
