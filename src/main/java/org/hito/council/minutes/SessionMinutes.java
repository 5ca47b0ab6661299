package org.hito.council.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.Session;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.SessionType;

/** Writes the minutes of a session in one language. It states only what was recorded. */
final class SessionMinutes {

    private final MinutesSources sources;
    private final Session session;
    private final Instant began;
    private final Instant ended;
    private final MinutesFormatter words;

    SessionMinutes(MinutesSources sources, MinutesFormatter words) {
        this.sources = sources;
        this.session = sources.session();
        this.began = Objects.requireNonNull(session.started());
        this.ended = Objects.requireNonNullElse(session.ended(), began);
        this.words = words;
    }

    MinutesText write(int number) {
        VotingLog log = new VotingLog(sources, words);
        List<Part> parts = new ArrayList<>();
        parts.add(header());
        parts.addAll(new AttendanceText(sources, words).write());
        parts.add(new QuorumText(sources, words).write());
        parts.add(agenda());
        session.agenda().forEach(it -> parts.addAll(new PointMinutes(sources, it, words).write()));
        parts.add(FollowUpSection.ofConditions(sources, words));
        parts.add(statements());
        parts.add(close());
        parts.add(log.listing());
        return new MinutesText(
                words.message("title", number(number)),
                sources.body().nameAt(sources.session().ended()),
                parts,
                log.write());
    }

    /** As text, because a message would add a thousands separator. */
    static String number(int number) {
        return Integer.toString(number);
    }

    private Part header() {
        SessionType type = session.formalities().type();
        String convened = words.message(
                session.secondCall() ? "convened.second" : "convened.first",
                words.name(session.convenedBy()),
                words.day(session.convenedAt()),
                words.moment(session.planned()));
        return new Part(
                2,
                type == null ? words.message("session") : words.constant(type),
                List.of(
                        words.fact("date", words.message("from-to", words.day(began), words.hour(began), endTime())),
                        words.fact("place", words.message("place." + mode(), MinutesFormatter.line(session.place()))),
                        words.fact(
                                "convened",
                                startedEarly() ? convened + " " + words.message("convened.early") : convened),
                        words.fact(
                                "notice",
                                MinutesFormatter.sentence(sources.own().notice(session.notice(), words.locale())))),
                List.of(),
                null);
    }

    /** A session is mixed if anyone attended in a different way than the invitation specified. */
    private SessionMode mode() {
        boolean asConvened = session.seats().stream()
                .flatMap(it -> it.attendancePeriods().stream())
                .allMatch(it -> it.choice() == AttendanceChoice.SUBSTITUTE
                        || it.remote() == (session.mode() == SessionMode.REMOTE));
        return asConvened ? session.mode() : SessionMode.MIXED;
    }

    private boolean startedEarly() {
        return session.isEarly(began)
                && session.seats().stream().allMatch(it -> it.holder() == null || began.equals(it.arrived()));
    }

    private String endTime() {
        return words.day(began).equals(words.day(ended))
                ? words.hour(ended)
                : words.message("hour-of-day", words.hour(ended), words.day(ended));
    }

    private Part agenda() {
        List<String> lines = new ArrayList<>();
        lines.add(words.message(session.formalities().agendaApproved() ? "agenda.approved" : "agenda.listed"));
        session.agenda()
                .forEach(it -> lines.add(words.message("agenda.entry", number(it.number()), sources.title(it, words))));
        return words.section("agenda", lines);
    }

    private Part statements() {
        List<String> lines = session.remarks().stream().map(this::statement).toList();
        return words.section("remarks", lines.isEmpty() ? List.of(words.message("remarks.none")) : lines);
    }

    private String statement(SessionRemark remark) {
        return words.message(
                remark.speaker().equals(remark.by()) ? "statement" : "statement.typed",
                words.name(remark.speaker()),
                MinutesFormatter.sentence(sources.own().remark(remark, words::name, words.locale())),
                words.name(remark.by()));
    }

    private Part close() {
        boolean complete = session.agenda().stream().allMatch(it -> it.status() == AgendaStatus.DECIDED);
        return words.section(
                "end",
                List.of(words.message(
                        complete ? "end.complete" : "end.incomplete", words.hour(ended), words.day(ended))));
    }
}
