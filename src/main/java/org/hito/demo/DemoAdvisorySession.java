package org.hito.demo;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.minutes.draft.EditMinutesPoint;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.Session;
import org.hito.council.session.SessionList;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.agenda.NewMatter;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.council.session.proceedings.CountPoint;
import org.hito.council.session.proceedings.OpenPoint;
import org.hito.demo.DatedActions.Action;
import org.hito.demo.DemoStory.Advice;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.FormCommands;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** Creates demo data for an advisory council: holds a session, has its minutes signed, and convenes the next session. */
@Component
@Profile("demo")
class DemoAdvisorySession {

    private static final String DIRECTOR = "director";
    private static final String SECRETARY = "secretary";

    /** The council has no chair, so the first adviser present presides. */
    private static final String PRESIDING = "advisor1";

    private static final int NOTICE_DAYS = 18;
    private static final Duration PER_POINT = Duration.ofMinutes(30);

    private final DemoActionRunner runner;
    private final DemoMinutes minutes;
    private final Bodies bodies;
    private final SessionList sessions;
    private final TakeAttendance attendance;
    private final FormCommands forms;
    private final Commands commands;
    private final ConveneSession convene;
    private final CommunityCalendar calendar;

    DemoAdvisorySession(
            DemoActionRunner runner,
            DemoMinutes minutes,
            Bodies bodies,
            SessionList sessions,
            TakeAttendance attendance,
            FormCommands forms,
            Commands commands,
            ConveneSession convene,
            CommunityCalendar calendar) {
        this.runner = runner;
        this.minutes = minutes;
        this.bodies = bodies;
        this.sessions = sessions;
        this.attendance = attendance;
        this.forms = forms;
        this.commands = commands;
        this.convene = convene;
        this.calendar = calendar;
    }

    Storyline of(Advice advice) {
        LocalDate held = weekday(advice.held());
        LocalDate next = weekday(advice.next());
        return new DatedActions(
                runner,
                List.of(
                        new Action(DIRECTOR, held.minusDays(NOTICE_DAYS), () -> convene(advice, held)),
                        new Action(SECRETARY, held, () -> hold(advice)),
                        new Action(SECRETARY, held.plusDays(1), () -> writeMinutes(advice)),
                        new Action(
                                PRESIDING,
                                held.plusDays(2),
                                () -> minutes.approve(council(advice), PRESIDING, advice.statement())),
                        new Action(
                                SECRETARY,
                                held.plusDays(3),
                                true,
                                () -> minutes.close(council(advice), advice.statement())),
                        new Action(DIRECTOR, next.minusDays(NOTICE_DAYS), () -> convene(advice, next))));
    }

    private static LocalDate weekday(LocalDate day) {
        return day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0 ? day.with(DayOfWeek.FRIDAY) : day;
    }

    private void convene(Advice advice, LocalDate day) {
        List<NewMatter> agenda = advice.points().stream()
                .map(point -> new NewMatter(point.path("title").asString(), ""))
                .toList();
        convene.execute(new ConveneSession.Plan(
                council(advice),
                runner.id(SECRETARY),
                calendar.at(day, LocalTime.of(17, 0)),
                90,
                SessionMode.IN_PERSON,
                advice.place(),
                advice.notice(),
                List.of(),
                agenda));
    }

    private void hold(Advice advice) {
        Session session = sessions.page(new SessionList.Filter(council(advice), null), null, 1)
                .items()
                .get(0);
        List<UUID> absent = advice.absent().stream().map(runner::id).toList();
        Map<UUID, AttendanceMode> present = attendance.seats(session).stream()
                .filter(seat -> !absent.contains(seat.holder()))
                .collect(Collectors.toMap(SessionSeat::seat, seat -> AttendanceMode.IN_PERSON));
        runner.run(SECRETARY, session.planned(), () -> attendance.execute(session.id(), present));
        for (AgendaPoint point : session.agenda()) {
            Target target = Target.of(session.id()).with("number", point.number());
            runner.run(SECRETARY, runner.last(), () -> commands.run(OpenPoint.class, target, SessionTextRequest.NONE));
            runner.run(SECRETARY, runner.last().plus(PER_POINT), () -> commands.run(CountPoint.class, target));
        }
        runner.run(SECRETARY, () -> commands.run(CloseSession.class, Target.of(session.id()), SessionTextRequest.NONE));
    }

    private void writeMinutes(Advice advice) {
        Target draft = Target.of(minutes.last(council(advice)));
        for (int i = 0; i < advice.points().size(); i++) {
            forms.submit(
                    EditMinutesPoint.class,
                    draft.with("number", i + 1),
                    advice.points().get(i));
        }
    }

    private UUID council(Advice advice) {
        return bodies.all().stream()
                .filter(body -> body.name().equals(advice.council()))
                .findFirst()
                .orElseThrow()
                .id();
    }
}
