package org.hito.council.minutes.text;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.round.Round;
import org.hito.council.rule.VoteCall;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Session;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionSeat;

/** Writes the quorum section of the minutes, with the statements that a session with online participants needs. */
final class QuorumText {

    private final MinutesSources sources;
    private final Session session;
    private final Instant began;
    private final MinutesFormatter formatter;

    QuorumText(MinutesSources sources, MinutesFormatter formatter) {
        this.sources = sources;
        this.session = sources.session();
        this.began = Objects.requireNonNull(session.started());
        this.formatter = formatter;
    }

    Part write() {
        boolean advisory = sources.body().advisory();
        List<String> lines = new ArrayList<>();
        lines.add(advisory ? rollCall() : opening());
        if (!advisory) {
            lines.addAll(changes());
        }
        if (session.mode() == SessionMode.REMOTE || stays().anyMatch(AttendancePeriod::remote)) {
            String identity = formatter.message("remote.identity");
            lines.add(
                    advisory
                            ? identity
                            : formatter.message(lasted() ? "remote.quorum" : "remote.no-quorum") + " " + identity);
        }
        return formatter.section(advisory ? "roll-call" : "quorum", lines).withSection(MinutesText.Section.QUORUM);
    }

    private String rollCall() {
        List<SessionSeat> seats = session.seats();
        return formatter.count(
                "quorum.advisory",
                (int) seats.stream()
                        .filter(it -> !it.attendancePeriods().isEmpty())
                        .count(),
                (int) seats.stream()
                        .filter(it ->
                                it.holder() != null || !it.attendancePeriods().isEmpty())
                        .count());
    }

    private String opening() {
        String counted = formatter.count("quorum.opening", presentAt(began), membersAt(began), neededAt(began)) + " ";
        if (presentAt(began) >= neededAt(began)) {
            return counted + formatter.message("quorum.verified");
        }
        return counted
                + Stream.concat(stays().map(AttendancePeriod::from), sources.members().keySet().stream())
                        .sorted()
                        .filter(it -> presentAt(it) >= neededAt(it))
                        .findFirst()
                        .map(it -> formatter.message("quorum.later", formatter.hour(it)))
                        .orElseGet(() -> formatter.message("quorum.never"));
    }

    /** One sentence each time a seat was filled or vacated. */
    private List<String> changes() {
        return sources.members().tailMap(began, false).keySet().stream()
                .filter(it -> membersAt(it) != membersAt(it.minusNanos(1)))
                .map(it -> formatter.message(
                        "quorum.changed",
                        formatter.hour(it),
                        formatter.spelled(membersAt(it)),
                        formatter.spelled(neededAt(it))))
                .toList();
    }

    /** The quorum can only be lost when a member leaves or the membership changes. One change can do both, an instant apart. */
    private boolean lasted() {
        Instant ended = Objects.requireNonNullElse(session.ended(), began);
        Stream<Instant> departures = stays().flatMap(it -> Stream.ofNullable(it.until()));
        return presentAt(began) >= neededAt(began)
                && Stream.concat(departures, sources.members().keySet().stream())
                        .filter(it -> it.isBefore(ended))
                        .map(it -> it.plusSeconds(1))
                        .allMatch(it -> presentAt(it) >= neededAt(it));
    }

    private int membersAt(Instant at) {
        return Optional.ofNullable(sources.members().floorEntry(at.isBefore(began) ? began : at))
                .map(Map.Entry::getValue)
                .orElse(0);
    }

    private int neededAt(Instant at) {
        return sources.votes()
                .findFirst()
                .map(Round::rule)
                .orElse(sources.body().rule())
                .quorumOf(membersAt(at), new VoteCall(true, session.secondCall()));
    }

    private int presentAt(Instant at) {
        return (int) session.seats().stream()
                .filter(seat -> seat.attendancePeriods().stream().anyMatch(it -> it.covers(at)))
                .count();
    }

    private Stream<AttendancePeriod> stays() {
        return session.seats().stream().flatMap(it -> it.attendancePeriods().stream());
    }
}
