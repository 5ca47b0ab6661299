package org.hito.council.minutes.text;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.Session;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionRemark;
import org.hito.council.session.SessionType;

/** Writes the minutes of a session in one language. It states only what was recorded. */
public final class SessionMinutes {

    private final MinutesSources sources;
    private final Session session;
    private final Instant began;
    private final Instant ended;
    private final MinutesFormatter formatter;

    public SessionMinutes(MinutesSources sources, MinutesFormatter formatter) {
        this.sources = sources;
        this.session = sources.session();
        this.began = Objects.requireNonNull(session.started());
        this.ended = Objects.requireNonNullElse(session.ended(), began);
        this.formatter = formatter;
    }

    public MinutesText write(int number) {
        VotingLog log = new VotingLog(sources, formatter);
        List<Part> parts = new ArrayList<>();
        parts.add(header());
        parts.addAll(new AttendanceText(sources, formatter).write());
        parts.add(new QuorumText(sources, formatter).write());
        parts.add(agenda());
        session.agenda().forEach(it -> parts.addAll(new PointMinutes(sources, it, formatter).write()));
        parts.add(FollowUpSection.ofConditions(sources, formatter));
        parts.add(statements());
        parts.add(close());
        parts.add(log.listing());
        return new MinutesText(
                formatter.message("title", number(number)),
                sources.body().nameAt(sources.session().ended()),
                parts,
                log.write());
    }

    /** As text, because a message would add a thousands separator. */
    public static String number(int number) {
        return Integer.toString(number);
    }

    private Part header() {
        SessionType type = session.formalities().type();
        String convened = formatter.message(
                session.secondCall() ? "convened.second" : "convened.first",
                formatter.name(session.convenedBy()),
                formatter.day(session.convenedAt()),
                formatter.moment(session.planned()));
        return new Part(
                2,
                type == null ? formatter.message("session") : formatter.constant(type),
                List.of(
                        formatter.fact(
                                "date",
                                formatter.message("from-to", formatter.day(began), formatter.hour(began), endTime())),
                        formatter.fact(
                                "place", formatter.message("place." + mode(), MinutesFormatter.line(session.place()))),
                        formatter.fact(
                                "convened",
                                startedEarly() ? convened + " " + formatter.message("convened.early") : convened),
                        formatter.fact(
                                "notice",
                                MinutesFormatter.sentence(sources.own().notice(session.notice(), formatter.locale())))),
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
        return formatter.day(began).equals(formatter.day(ended))
                ? formatter.hour(ended)
                : formatter.message("hour-of-day", formatter.hour(ended), formatter.day(ended));
    }

    private Part agenda() {
        List<String> lines = new ArrayList<>();
        lines.add(formatter.message(session.formalities().agendaApproved() ? "agenda.approved" : "agenda.listed"));
        session.agenda()
                .forEach(it -> lines.add(
                        formatter.message("agenda.entry", number(it.number()), sources.title(it, formatter))));
        return formatter.section("agenda", lines);
    }

    private Part statements() {
        List<String> lines = session.remarks().stream().map(this::statement).toList();
        return formatter.section("remarks", lines.isEmpty() ? List.of(formatter.message("remarks.none")) : lines);
    }

    private String statement(SessionRemark remark) {
        return formatter.message(
                remark.speaker().equals(remark.by()) ? "statement" : "statement.typed",
                formatter.name(remark.speaker()),
                MinutesFormatter.sentence(sources.own().remark(remark, formatter::name, formatter.locale())),
                formatter.name(remark.by()));
    }

    private Part close() {
        boolean complete = session.agenda().stream().allMatch(it -> it.status() == AgendaStatus.DECIDED);
        return formatter.section(
                "end",
                List.of(formatter.message(
                        complete ? "end.complete" : "end.incomplete", formatter.hour(ended), formatter.day(ended))));
    }
}
