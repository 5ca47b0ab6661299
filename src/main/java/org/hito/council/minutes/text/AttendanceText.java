package org.hito.council.minutes.text;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Position;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Office;
import org.hito.council.session.OfficerTerm;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.jspecify.annotations.Nullable;

/** Writes the attendance section of the minutes: who presided, who attended and for whom, who was absent and who was invited. */
final class AttendanceText {

    private final MinutesSources sources;
    private final Session session;
    private final MinutesFormatter formatter;

    AttendanceText(MinutesSources sources, MinutesFormatter formatter) {
        this.sources = sources;
        this.session = sources.session();
        this.formatter = formatter;
    }

    List<Part> write() {
        List<List<String>> rows =
                session.seats().stream().flatMap(this::attendees).toList();
        Part present = new Part(
                2,
                formatter.message("attendance"),
                Stream.concat(fact("chair", officers(Office.CHAIR)), fact("secretary", officers(Office.SECRETARY)))
                        .toList(),
                List.of(),
                rows.isEmpty() ? null : formatter.table(rows, "person", "seat", "attends"));
        List<Fact> others = Stream.of(
                        fact("excused", absentees(true)),
                        fact("absent", absentees(false)),
                        fact("vacant", vacancies()),
                        fact("guests", guests()))
                .flatMap(it -> it)
                .toList();
        return others.isEmpty()
                ? List.of(present)
                : List.of(present, new Part(3, formatter.message("attendance.others"), others, List.of(), null));
    }

    private Stream<Fact> fact(String label, Stream<String> values) {
        String joined = values.collect(Collectors.joining("; "));
        return joined.isEmpty() ? Stream.empty() : Stream.of(formatter.fact(label, joined));
    }

    private Stream<String> officers(Office office) {
        List<OfficerTerm> terms = session.officers().of(office);
        if (!terms.isEmpty()) {
            return terms.stream()
                    .map(it -> during(
                            it.acting()
                                    ? formatter.message("acting", formatter.name(it.person()))
                                    : formatter.name(it.person()),
                            it.from(),
                            it.until()));
        }
        // Sessions that began in an earlier release have no terms.
        return office == Office.SECRETARY
                ? Stream.of(formatter.name(session.secretary()))
                : session.seats().stream()
                        .filter(it -> it.position() == Position.CHAIR)
                        .flatMap(it -> it.attendancePeriods().stream())
                        .map(it -> formatter.name(it.person()))
                        .distinct();
    }

    /** One row for each person, however often they left and returned. */
    private Stream<List<String>> attendees(SessionSeat seat) {
        Map<UUID, String> stays = new LinkedHashMap<>();
        seat.attendancePeriods()
                .forEach(it -> stays.merge(
                        it.person(),
                        during(mode(seat, it), it.from(), it.until()),
                        (first, next) -> first + ". " + next));
        return stays.entrySet().stream()
                .map(it -> List.of(formatter.name(it.getKey()), seat.institution(), it.getValue()));
    }

    private String mode(SessionSeat seat, AttendancePeriod attendancePeriod) {
        return attendancePeriod.mode() == AttendanceMode.SUBSTITUTE
                ? formatter.message(
                        attendancePeriod.remote() ? "attended.for.remote" : "attended.for",
                        formatter.name(
                                attendancePeriod.represents() == null ? seat.holder() : attendancePeriod.represents()))
                : formatter.message("attended." + attendancePeriod.mode());
    }

    /** Adds the times, unless they cover the whole session. */
    private String during(String text, Instant from, @Nullable Instant until) {
        boolean late = from.isAfter(Objects.requireNonNull(session.started()));
        if (until == null) {
            return late ? formatter.message("during.from", text, formatter.hour(from)) : text;
        }
        return late
                ? formatter.message("during.between", text, formatter.hour(from), formatter.hour(until))
                : formatter.message("during.until", text, formatter.hour(until));
    }

    /** A holder who was represented is listed only for an apology. */
    private Stream<String> absentees(boolean excused) {
        return session.seats().stream()
                .filter(seat -> seat.holder() != null && sources.excused().contains(seat.holder()) == excused)
                .filter(seat -> excused
                        ? seat.attendancePeriods().stream()
                                .noneMatch(it -> it.person().equals(seat.holder()))
                        : seat.attendancePeriods().isEmpty())
                .map(seat -> formatter.message("seat", formatter.name(seat.holder()), seat.institution()));
    }

    private Stream<String> vacancies() {
        return session.seats().stream()
                .filter(it -> it.holder() == null && it.attendancePeriods().isEmpty())
                .map(SessionSeat::institution);
    }

    private Stream<String> guests() {
        return session.agenda().stream()
                .flatMap(point -> sources.guests().stream()
                        .filter(it -> it.item().equals(point.item()))
                        .map(it -> formatter.message("guest", MinutesFormatter.line(it.name()), point.number())));
    }
}
