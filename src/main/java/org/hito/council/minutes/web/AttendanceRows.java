package org.hito.council.minutes.web;

import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The attendance of a session, as the draft page offers it for correction. */
@Component
class AttendanceRows {

    /**
     * One period of attendance or, without a {@code stay} number, a seat for which nobody came.
     *
     * @param replacements the other attendees if this person held an office; otherwise empty
     */
    record Row(
            UUID seat,
            @Nullable Integer stay,
            String name,
            String institution,
            List<AttendanceChoice> modes,
            AttendanceChoice mode,
            @Nullable LocalTime arrived,
            @Nullable LocalTime left,
            List<PersonView> replacements) {}

    private final People people;
    private final CommunityCalendar calendar;

    AttendanceRows(People people, CommunityCalendar calendar) {

        this.people = people;
        this.calendar = calendar;
    }

    List<Row> of(Session session) {
        List<SessionSeat> seats = session.seats();
        Map<UUID, PersonView> names = people.all(seats.stream()
                .flatMap(it -> Stream.concat(
                        Stream.ofNullable(it.holder()),
                        it.attendancePeriods().stream().map(AttendancePeriod::person)))
                .collect(Collectors.toSet()));
        return seats.stream().flatMap(it -> rows(session, it, names)).toList();
    }

    private Stream<Row> rows(Session session, SessionSeat seat, Map<UUID, PersonView> names) {
        List<AttendancePeriod> stays = seat.attendancePeriods();
        boolean substitute =
                seat.substitute() != null || stays.stream().anyMatch(it -> it.mode() == AttendanceMode.SUBSTITUTE);
        List<AttendanceChoice> modes = Stream.of(AttendanceChoice.values())
                .filter(it -> substitute || !it.bySubstitute())
                .toList();
        if (stays.isEmpty()) {
            return Stream.ofNullable(seat.holder())
                    .map(it -> new Row(
                            seat.seat(),
                            null,
                            name(it, names),
                            seat.institution(),
                            modes,
                            AttendanceChoice.ABSENT,
                            null,
                            null,
                            List.of()));
        }
        return IntStream.range(0, stays.size()).mapToObj(i -> {
            AttendancePeriod attendancePeriod = stays.get(i);
            return new Row(
                    seat.seat(),
                    i + 1,
                    name(attendancePeriod.person(), names),
                    seat.institution(),
                    modes,
                    attendancePeriod.choice(),
                    time(attendancePeriod.from()),
                    time(attendancePeriod.until()),
                    replacements(session, attendancePeriod.person(), names));
        });
    }

    private static List<PersonView> replacements(Session session, UUID person, Map<UUID, PersonView> names) {
        if (session.officers().terms().stream().noneMatch(it -> it.person().equals(person))) {
            return List.of();
        }
        return session.seats().stream()
                .flatMap(it -> it.attendancePeriods().stream())
                .map(AttendancePeriod::person)
                .distinct()
                .filter(it -> !it.equals(person))
                .flatMap(it -> Stream.ofNullable(names.get(it)))
                .toList();
    }

    private static String name(UUID person, Map<UUID, PersonView> names) {
        return Optional.ofNullable(names.get(person))
                .map(PersonView::displayName)
                .orElse("");
    }

    private @Nullable LocalTime time(@Nullable Instant at) {
        return at == null ? null : calendar.at(at).toLocalTime().truncatedTo(ChronoUnit.MINUTES);
    }
}
