package org.hito.council.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.body.SeatsChanged;
import org.hito.council.history.CouncilModel.Place;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.SessionClient;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.council.session.proceedings.CountPoint;
import org.hito.council.session.proceedings.OpenPoint;
import org.hito.identity.People;
import org.hito.identity.account.PeopleRegister;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.AtDepth;
import org.hito.testing.CouncilCommands;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Plays written votes and sessions, with random changes of seats, substitutes, attendance and accounts between all steps, and compares who
 * can act with {@link CouncilModel}. {@code -Dcouncil.histories=1000} plays more histories, and {@code -Dcouncil.first} sets the first seed.
 */
@HitoTest
@AtDepth(Depth.CI)
class RandomCouncilHistoriesIT {

    private static final int SEATS = 5;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    CouncilCommands councils;

    @Autowired
    Commands commands;

    @Autowired
    ConveneSession convene;

    @Autowired
    TakeAttendance attendance;

    @Autowired
    RoundContextLoader contextLoader;

    @Autowired
    MinutesList minutesList;

    @Autowired
    PeopleRegister register;

    @Autowired
    People people;

    @Autowired
    RecordCheck records;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    SessionClient client;

    private final List<UUID> everybody = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private Random random;
    private SubmittedMilestone council;
    private CouncilModel model;
    private UUID secretary;
    private UUID openSession;

    static IntStream seeds() {
        int first = Integer.getInteger("council.first", 0);
        return IntStream.range(first, first + Integer.getInteger("council.histories", Depth.of(6, 24)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyTheEntitledPersonActsAndTheMinutesNameThatPerson(int seed) {
        boolean inSession = seed % 2 == 0;
        random = new Random(seed * 7919L);
        clock.moveTo(calendar.at(calendar.today().plusDays(1), LocalTime.of(8, 0)));
        council = fixture.council(SEATS, Rules.withSubstitutes().withWaitForAllPresent(true), List.of());
        secretary = fixture.secretary(council);
        everybody.addAll(council.members());
        model = new CouncilModel(council.members(), inSession);

        if (inSession) {
            holdSession();
        } else {
            voteInWriting();
        }

        Set<AuditStream> streams =
                Set.of(AuditStream.body(council.body()), AuditStream.initiative(council.initiative()));
        assertThat(records.in(streams, Set.of("roll", "ballot", "seat", "session", "minutes")))
                .as("%s", steps)
                .isEmpty();
    }

    private void voteInWriting() {
        model.openVote();
        for (int day = 0; day < 3 && round().open(); day++) {
            takeBallots(5);
            clock.advance(Duration.ofDays(1));
            model.nextDay();
            fixture.publishEvent(new SeatsChanged(council.body()));
        }
        if (!round().open()) {
            changeSomething();
            if (model.chair() == null || model.closedAccounts.contains(model.chair())) {
                replace(0, newPerson());
            }
            client.refused(201, secretary, post("/api/minutes/votes/" + round().id()), "{}");
            assertVotersAreNamed(minutes());
        }
    }

    private void holdSession() {
        Instant planned = clock.instant().plus(Duration.ofDays(21));
        UUID session = fixture.as(
                secretary,
                () -> convene.execute(new ConveneSession.Plan(
                        council.body(),
                        secretary,
                        planned,
                        90,
                        SessionMode.MIXED,
                        "Sala 3",
                        "Por correo",
                        List.of(council.item()),
                        List.of())));
        changeSomething();
        changeSomething();
        clock.moveTo(planned);
        model.nextDay();
        openSession = session;
        attend(IntStream.range(0, SEATS));
        changeSomething();
        Target point = Target.of(session).with("number", 1);
        fixture.run(secretary, () -> commands.run(OpenPoint.class, point, SessionTextRequest.NONE));
        model.openVote();
        takeBallots(12);
        while (model.chair() == null) {
            replace(1, newPerson());
            attend(IntStream.of(1));
        }
        UUID presided = model.chair();
        if (round().open()) {
            fixture.run(presided, () -> commands.run(CountPoint.class, point));
        }
        fixture.run(secretary, () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE));
        openSession = null;
        changeSomething();

        Minutes minutes = minutes();
        assertThat(minutes.chair()).as("%s", steps).isEqualTo(presided);
        if (round().end().outcome() == null && round().tally().cast() > 0) {
            assertThat(minutes.spanish().allStrings())
                    .as("%s", steps)
                    .anyMatch(it -> it.contains("no se revelan mientras el asunto no se decida"));
        } else {
            assertVotersAreNamed(minutes);
        }
        assertThat(String.join(" ", minutes.spanish().allStrings()))
                .as("%s", steps)
                .contains(model.attended.stream().map(this::name).toList());
        if (!model.closedAccounts.contains(presided)) {
            assertOnlyApprover(minutes, presided);
        }
    }

    private void takeBallots(int attempts) {
        for (int i = 0; i < attempts && round().open(); i++) {
            Place seat = pick(model.seats);
            UUID likely = openSession != null ? seat.inRoom : random.nextBoolean() ? seat.holder : seat.substitute;
            tryBallot(likely == null || random.nextInt(4) == 0 ? pick(everybody) : likely);
            if (round().open() && random.nextBoolean()) {
                changeSomething();
                assertWhoChairs();
            }
        }
        assertThat(round().roll().stream().map(RollSeat::voter).toList())
                .as("%s", steps)
                .isEqualTo(model.seats.stream().map(it -> it.voter).toList());
    }

    private void tryBallot(UUID person) {
        if (model.closedAccounts.contains(person)) {
            return;
        }
        log("ballot of " + name(person));
        boolean accepted = succeeds(
                person,
                () -> fixture.cast(round().id(), pick(List.of(Vote.APPROVE, Vote.APPROVE, Vote.APPROVE, Vote.REJECT))));
        assertThat(accepted).as("%s", steps).isEqualTo(model.mayVote(person));
        if (accepted) {
            model.voted(person);
        }
        if (model.somebodyPresentHasNotVoted()) {
            assertThat(round().open()).as("%s", steps).isTrue();
        }
    }

    private void assertWhoChairs() {
        Round round = round();
        if (round.open() && (openSession == null || model.chair() != null)) {
            assertThat(everybody.stream()
                            .filter(it -> fixture.as(
                                    it, () -> commands.permits(CloseRound.class, contextLoader.context(round)))))
                    .as("%s", steps)
                    .containsExactlyElementsOf(Stream.ofNullable(model.chair()).toList());
        }
    }

    private void assertOnlyApprover(Minutes minutes, UUID presided) {
        Runnable approve = () -> commands.run(ApproveMinutes.class, Target.of(minutes.id()));
        assertThat(everybody.stream().filter(it -> !it.equals(presided) && succeeds(it, approve)))
                .as("%s", steps)
                .isEmpty();
        assertThat(succeeds(presided, approve)).as("%s", steps).isTrue();
    }

    private void assertVotersAreNamed(Minutes minutes) {
        List<String> rows = minutes.spanish().annex().stream()
                .flatMap(it -> Stream.ofNullable(it.table()))
                .flatMap(it -> it.rows().stream())
                .map(it -> String.join(" ", it))
                .toList();
        for (int i = 0; i < SEATS; i++) {
            UUID voter = model.seats.get(i).voter;
            String institution = "Entidad " + (i + 1);
            if (voter != null) {
                assertThat(rows).as("%s", steps).anyMatch(it -> it.contains(institution) && it.contains(name(voter)));
            }
        }
    }

    private void changeSomething() {
        int index = random.nextInt(SEATS);
        Place seat = model.seats.get(index);
        UUID id = council.seats().get(index);
        int kind = random.nextInt(openSession == null ? 8 : 13);
        if (kind < 3) {
            replace(index, outsider());
        } else if (kind == 3 && seat.holder != null) {
            seat.holder = null;
            administer("vacate " + index, () -> councils.vacate(id));
        } else if (kind == 4 && seat.substitute != null) {
            seat.substitute = null;
            administer("end substitute " + index, () -> councils.endSubstitute(id));
        } else if (kind == 5) {
            UUID person = pick(everybody);
            model.closedAccounts.add(person);
            administer(
                    "close account of " + name(person),
                    () -> register.change(person, new PeopleRegister.Change(null, null, null, false, null)));
        } else if (kind < 8) {
            seat.substitute = outsider();
            seat.substituteEndsToday = random.nextBoolean();
            LocalDate today = calendar.today();
            administer(
                    "substitute " + index + " " + name(seat.substitute),
                    () -> councils.giveSubstitute(id, seat.substitute, today, seat.substituteEndsToday ? today : null));
        } else {
            attend(IntStream.range(0, SEATS).filter(it -> it == index || model.seats.get(it).inRoom == null));
        }
    }

    private void replace(int index, UUID successor) {
        model.seats.get(index).holder = successor;
        administer(
                "seat " + index + " " + name(successor),
                () -> councils.giveSeat(council.seats().get(index), successor, calendar.today()));
    }

    private void attend(IntStream indexes) {
        Map<UUID, AttendanceMode> modes = new HashMap<>();
        indexes.forEach(index -> {
            Place seat = model.seats.get(index);
            boolean absent = seat.holder == null || random.nextInt(6) == 0;
            boolean standsIn = seat.substitute != null && random.nextBoolean();
            AttendanceMode mode =
                    absent ? AttendanceMode.ABSENT : standsIn ? AttendanceMode.SUBSTITUTE : AttendanceMode.IN_PERSON;
            seat.inRoom = absent ? null : standsIn ? seat.substitute : seat.holder;
            modes.put(council.seats().get(index), mode);
            log(index + " " + mode);
        });
        fixture.run(secretary, () -> attendance.execute(openSession, modes));
        model.updateRoom();
    }

    private void administer(String step, Runnable change) {
        log(step);
        fixture.run(council.admin(), change);
        model.updateRoom();
    }

    private void log(String step) {
        steps.add(step);
        clock.advance(Duration.ofMinutes(1));
    }

    /** A former member who returns, or a new person. */
    private UUID outsider() {
        List<UUID> former = everybody.stream()
                .filter(it -> model.seatOf(it).isEmpty() && !model.closedAccounts.contains(it))
                .toList();
        return former.isEmpty() || random.nextBoolean() ? newPerson() : pick(former);
    }

    private UUID newPerson() {
        UUID person = fixture.person("new%02d".formatted(everybody.size()), null);
        everybody.add(person);
        return person;
    }

    private boolean succeeds(UUID person, Runnable action) {
        try {
            fixture.run(person, action);
            return true;
        } catch (NotFound | NotAllowed | StateConflict refused) {
            return false;
        }
    }

    private Minutes minutes() {
        UUID id = jdbc.sql("SELECT id FROM council_minutes WHERE body = ?")
                .param(council.body())
                .query(UUID.class)
                .single();
        return fixture.as(secretary, () -> minutesList.visible(id));
    }

    private Round round() {
        return fixture.last(council);
    }

    private String name(UUID person) {
        return people.find(person).orElseThrow().displayName();
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
