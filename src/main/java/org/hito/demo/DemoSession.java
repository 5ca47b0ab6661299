package org.hito.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.round.RoundList;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.recusal.RecusalRequest;
import org.hito.council.round.recusal.Recuse;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.Session;
import org.hito.council.session.SessionList;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.proceedings.ApproveAgenda;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.council.session.proceedings.CountPoint;
import org.hito.council.session.proceedings.OpenPoint;
import org.hito.council.session.proceedings.ShowOfHandsRecorder;
import org.hito.demo.DemoStory.InitiativeStory;
import org.hito.demo.DemoStory.Point;
import org.hito.demo.DemoStory.SessionStory;
import org.hito.demo.DemoStory.StoryBallot;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Demo data: holds a council meeting that votes on approving the completed phases (milestones) of several initiatives,
 * and has its minutes signed.
 */
@Component
@Profile("demo")
class DemoSession {

    private static final LocalTime BEGIN = LocalTime.of(9, 0);
    private static final Duration A_POINT = Duration.ofMinutes(50);
    private static final Duration A_MOMENT = Duration.ofMinutes(2);
    private static final Duration UNTIL_SIGNED = Duration.ofMinutes(84);
    private static final int MINUTES_CLOSED = 3;
    private static final String SECRETARY = "secretary";

    private final DemoActionRunner demoActionRunner;
    private final DemoMinutes minutes;
    private final RoundList rounds;
    private final DemoBodies bodies;
    private final Bodies councils;
    private final AgendaVoteTransfers voteTransfers;
    private final DemoInitiatives initiatives;
    private final NoticePeriod noticePeriod;
    private final ConveneSession convene;
    private final SessionList sessions;
    private final TakeAttendance attendance;
    private final CastBallot cast;
    private final Commands commands;
    private final ShowOfHandsRecorder showOfHandsRecorder;
    private final CommunityCalendar calendar;

    DemoSession(
            DemoActionRunner demoActionRunner,
            DemoMinutes minutes,
            RoundList rounds,
            DemoBodies bodies,
            Bodies councils,
            AgendaVoteTransfers voteTransfers,
            DemoInitiatives initiatives,
            NoticePeriod noticePeriod,
            ConveneSession convene,
            SessionList sessions,
            TakeAttendance attendance,
            CastBallot cast,
            Commands commands,
            ShowOfHandsRecorder showOfHandsRecorder,
            CommunityCalendar calendar) {
        this.demoActionRunner = demoActionRunner;
        this.minutes = minutes;
        this.rounds = rounds;
        this.bodies = bodies;
        this.councils = councils;
        this.voteTransfers = voteTransfers;
        this.initiatives = initiatives;
        this.noticePeriod = noticePeriod;
        this.convene = convene;
        this.sessions = sessions;
        this.attendance = attendance;
        this.cast = cast;
        this.commands = commands;
        this.showOfHandsRecorder = showOfHandsRecorder;
        this.calendar = calendar;
    }

    Storyline of(DemoStory demoStory) {
        return new SessionStoryline(demoStory);
    }

    private class SessionStoryline implements Storyline {

        private final DemoStory demoStory;
        private final SessionStory sessionStory;

        SessionStoryline(DemoStory demoStory) {
            this.demoStory = demoStory;
            this.sessionStory = demoStory.session();
        }

        @Override
        public int length() {
            return 4;
        }

        @Override
        public NextStep first() {
            return new NextStep(demoActionRunner.timeOn(sessionStory.convened(), SECRETARY), 0, 0);
        }

        @Override
        public @Nullable NextStep advance(NextStep nextStep) {
            return switch (nextStep.step()) {
                case 0 ->
                    new NextStep(demoActionRunner.as(SECRETARY, () -> convene(sessionStory, agenda(demoStory))), 1, 0);
                case 1 -> new NextStep(hold(sessionStory).plus(Duration.ofDays(1)), 2, 0);
                case 2 -> {
                    minutes.approve(bodies.council(), "chair", sessionStory.statement());
                    yield new NextStep(demoActionRunner.last().plus(UNTIL_SIGNED), MINUTES_CLOSED, 0);
                }
                default -> {
                    minutes.close(bodies.council(), sessionStory.statement());
                    yield null;
                }
            };
        }

        /** Closing the minutes needs its own transaction: they refer to a checkpoint, which signs only committed entries. */
        @Override
        public boolean needsOwnTransaction(NextStep nextStep) {
            return nextStep.step() == MINUTES_CLOSED;
        }
    }

    /** Returns the council's pending matters for the initiatives that the story lists, in the story's order. */
    private List<Item> agenda(DemoStory demoStory) {
        Map<String, String> names = demoStory.initiatives().stream()
                .collect(Collectors.toMap(
                        InitiativeStory::key,
                        it -> it.registration().path("name").asString()));
        return demoStory.session().points().stream()
                .map(it -> initiatives.named(Objects.requireNonNull(names.get(it.initiative()))))
                .map(it -> voteTransfers.waiting(bodies.council(), List.of(it)).get(0))
                .toList();
    }

    /** @return the session's end time */
    private Instant hold(SessionStory sessionStory) {
        Session session = demoActionRunner.as(
                SECRETARY,
                () -> sessions.page(new SessionList.Filter(bodies.council(), null), null, 1)
                        .items()
                        .get(0));
        List<SessionSeat> seats = attendance.seats(session);
        Instant now = session.planned();
        for (AgendaPoint point : session.agenda()) {
            handleAgendaItem(session, point, sessionStory.points().get(point.number() - 1), seats, now);
            now = now.plus(A_POINT);
        }
        demoActionRunner.run(
                SECRETARY,
                now,
                () -> commands.run(CloseSession.class, Target.of(session.id()), SessionTextRequest.NONE));
        return now;
    }

    /** @return the session's planned start time */
    private Instant convene(SessionStory sessionStory, List<Item> agenda) {
        UUID council = bodies.council();
        Instant planned =
                calendar.at(noticePeriod.firstDay(councils.get(council).rule()), BEGIN);
        convene.execute(new ConveneSession.Plan(
                council,
                demoActionRunner.id(SECRETARY),
                planned,
                180,
                SessionMode.MIXED,
                sessionStory.place(),
                sessionStory.notice(),
                agenda.stream().map(Item::id).toList(),
                List.of()));
        return planned;
    }

    /**
     * Records arrivals and departures, then the votes: on the member's own device if the story says so, otherwise by show of
     * hands.
     */
    private void handleAgendaItem(
            Session session, AgendaPoint at, Point point, List<SessionSeat> seats, Instant begin) {
        UUID id = session.id();
        Map<UUID, AttendanceMode> moves = new HashMap<>();
        point.attendance().forEach((member, mode) -> moves.put(seat(seats, member), mode));
        demoActionRunner.run(SECRETARY, begin.plus(A_MOMENT), () -> attendance.execute(id, moves));
        if (at.number() == 1) {
            demoActionRunner.run(
                    SECRETARY,
                    begin.plus(A_MOMENT.multipliedBy(2)),
                    () -> commands.run(ApproveAgenda.class, Target.of(id)));
        }
        Instant now = begin.plus(A_MOMENT.multipliedBy(3));
        demoActionRunner.run(
                SECRETARY,
                now,
                () -> commands.run(
                        OpenPoint.class, Target.of(id).with("number", at.number()), SessionTextRequest.NONE));
        if (point.hands() == null) {
            return;
        }
        UUID round = rounds.last(at.item()).orElseThrow().id();
        if (point.recused() != null) {
            now = now.plus(A_MOMENT);
            demoActionRunner.run(
                    point.recused(),
                    now,
                    () -> commands.run(
                            Recuse.class, Target.of(round), new RecusalRequest(point.grounds(), null, null)));
        }
        for (StoryBallot vote : point.votes() == null ? List.<StoryBallot>of() : point.votes()) {
            now = now.plus(A_MOMENT);
            demoActionRunner.run(vote.by(), now, () -> cast.execute(round, vote.ballotContent()));
        }
        List<ShowOfHandsRecorder.Hand> hands = point.hands().stream()
                .map(it -> new ShowOfHandsRecorder.Hand(seat(seats, it.by()), it.ballotContent()))
                .toList();
        now = now.plus(A_MOMENT.multipliedBy(8));
        demoActionRunner.run(SECRETARY, now, () -> showOfHandsRecorder.execute(id, at.number(), hands));
        demoActionRunner.run(
                SECRETARY,
                now.plus(A_MOMENT),
                () -> commands.run(CountPoint.class, Target.of(id).with("number", at.number())));
    }

    private UUID seat(List<SessionSeat> seats, String member) {
        UUID holder = demoActionRunner.id(member);
        return seats.stream()
                .filter(it -> holder.equals(it.holder()))
                .findFirst()
                .orElseThrow()
                .seat();
    }
}
