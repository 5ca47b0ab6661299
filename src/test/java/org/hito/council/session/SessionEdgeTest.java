package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.council.session.proceedings.OpenPoint;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.pending.InAppNotifications;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.node.ObjectNode;

/** Tests a session's edge cases: rejected commands, items left undecided, and concurrent requests. */
@HitoTest
class SessionEdgeTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    Bodies bodies;

    @Autowired
    InAppNotifications inAppNotifications;

    @Autowired
    CouncilCommands councils;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    Commands commands;

    @Autowired
    MovableClock clock;

    @Autowired
    NoticePeriod noticePeriod;

    @Test
    void theNoticePeriodIsEnforcedAndTheErrorNamesTheEarliestDate() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        ObjectNode data = client.filled(secretary, council.body());
        assertThat(client.ok(secretary, get("/api/forms/convene-session?body=" + council.body()), null))
                .contains("exige " + fixture.last(council).rule().noticeDays() + " días hábiles completos");
        LocalDate first = earliestDay(council);
        data.put("date", first.minusDays(1).toString());
        String refused = client.refused(422, secretary, post("/api/sessions"), "{\"data\":" + data + "}");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly("date");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].message").get(0))
                .contains(DateTimeFormatter.ofPattern("d MMM yyyy", Locale.forLanguageTag("es"))
                        .format(first));
        data.put("date", first.toString()).remove("items");
        refused = client.refused(422, secretary, post("/api/sessions"), "{\"data\":" + data + "}");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly("others");
    }

    @Test
    void theChairCanShortenTheNoticePeriodWithAReasonIfTheRuleAllows() {
        SubmittedMilestone council = fixture.council(3, Rules.shortNotice(), List.of());
        UUID secretary = fixture.secretary(council);
        ObjectNode data = client.filled(council.chair(), council.body());
        data.put("date", earliestDay(council).minusDays(1).toString());
        for (UUID by : List.of(secretary, council.chair())) {
            String refused = client.refused(422, by, post("/api/sessions"), "{\"data\":" + data + "}");
            assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field"))
                    .containsExactly(by.equals(secretary) ? "date" : "urgency");
        }
        String session = client.convened(council.chair(), data.put("urgency", "La feria abre antes"));
        assertThat(JsonPath.<String>read(client.ok(council.chair(), get(session), null), "$.notice"))
                .endsWith("Justificación: La feria abre antes");
    }

    @Test
    void agendaItemsCanBeAddedWithinTheNoticeRuleAndRemovedBeforeTheSession() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        ObjectNode data = client.filled(secretary, council.body());
        LocalDate day = LocalDate.parse(data.path("date").asString()).plusDays(7);
        String session = client.convened(secretary, data.put("date", day.toString()));
        String more = "{\"title\":\"Sede de la feria\",\"text\":\"Dónde se hace\"}";
        client.refused(403, council.members().get(1), post(session + "/items"), more);
        client.refused(422, secretary, post(session + "/items"), "{}");
        client.refused(409, secretary, post(session + "/items"), "{\"item\":\"" + UUID.randomUUID() + "\"}");

        client.ok(secretary, post(session + "/items"), more);
        String grown = client.ok(secretary, post(session + "/items"), more);
        assertThat(JsonPath.<List<String>>read(grown, "$.agenda[*].title"))
                .containsExactly("M1 Actores movilizados", "Sede de la feria", "Sede de la feria");
        fixture.run(
                council.members().get(2),
                () -> assertThat(inAppNotifications.mine(10))
                        .extracting(InAppNotifications.InAppNotification::event)
                        .contains("council.session-agenda-changed"));
        for (int point : List.of(3, 1)) {
            client.ok(
                    secretary,
                    post(session + "/items/" + point + "/leave-out"),
                    "{\"data\":{\"grounds\":\"Falta un estudio\"}}");
        }
        assertThat(fixture.last(council).open()).as("asked in writing again").isTrue();
        client.refused(409, secretary, post(session + "/items/2/leave-out"), "{\"data\":{\"grounds\":\"Falta\"}}");
        assertThat(client.text(secretary, get(session + "/calendar")))
                .contains("SEQUENCE:4", "1. Sede de la feria")
                .doesNotContain("M1 Actores");
        assertThat(client.auditLogOf(council.body())).contains("council.point-added", "council.point-left-out");

        clock.moveTo(client.planned(session, secretary).minusSeconds(1800));
        client.refused(409, secretary, post(session + "/items"), more);
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1"));
        client.refused(409, secretary, post(session + "/items"), more);
        client.ok(secretary, post(session + "/items/2/open"), null);
    }

    @Test
    void theChairCannotAlsoBeTheSessionSecretary() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        ObjectNode data = client.filled(secretary, council.body());
        UUID chair = bodies.seats(council.body()).get(0).id();
        fixture.run(council.admin(), () -> councils.giveSeat(chair, secretary, calendar.today(), null));

        String refused = client.refused(422, secretary, post("/api/sessions"), "{\"data\":" + data + "}");

        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly("secretary");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].message").get(0))
                .contains("el acta la firman dos personas");
        fixture.secretary(council);
        assertThat(client.filled(secretary, council.body()).path("secretary").asString())
                .as("the form names one who may")
                .isNotEqualTo(data.path("secretary").asString());
    }

    @Test
    void onlyChairAndSecretaryConveneAndOnlyTheBodyAndAuditorsSeeTheSession() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String form = "/api/forms/convene-session?body=" + council.body();
        for (UUID other :
                List.of(council.director(), council.admin(), council.members().get(1))) {
            client.refused(403, other, get(form), null);
        }
        String session = client.convened(secretary, council.body());
        for (UUID blind : List.of(council.director(), council.admin(), fixture.person("stranger", null))) {
            client.refused(404, blind, get(session), null);
            client.refused(404, blind, post(session + "/attendance"), client.attendance(3, "0"));
            client.refused(404, blind, post(session + "/close"), "{}");
            client.refused(404, blind, get(session + "/calendar"), null);
            assertThat(JsonPath.<List<Object>>read(
                            client.ok(blind, get("/api/sessions?body=" + council.body()), null), "$.items"))
                    .isEmpty();
        }
        UUID auditor = fixture.person("auditor", "AUDITOR");
        for (UUID seeing : List.of(council.chair(), council.members().get(2), auditor)) {
            client.ok(seeing, get(session), null);
            assertThat(JsonPath.<List<Object>>read(
                            client.ok(seeing, get("/api/sessions?status=CONVENED&body=" + council.body()), null),
                            "$.items"))
                    .hasSize(1);
        }
        client.refused(403, auditor, post(session + "/attendance"), client.attendance(3, "0"));
        client.refused(403, council.members().get(1), post(session + "/attendance"), client.attendance(3, "0"));
        assertThat(client.text(council.chair(), get(session + "/calendar")))
                .contains("BEGIN:VEVENT", "Sala 3", "M1 Actores movilizados");
    }

    @Test
    void aSessionStartsBeforeItsDateOnlyIfAllMembersAttend() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        client.refused(409, secretary, post(session + "/attendance"), client.attendance(3, "0", "1"));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
    }

    @Test
    void cancelledAndUnreachedItemsReturnToAWrittenVoteAndDeferredOnesWait() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String cancelled = client.convened(secretary, council.body());
        assertThat(fixture.last(council).end().status()).isEqualTo(RoundStatus.HELD);
        client.refused(422, secretary, post(cancelled + "/cancel"), "{}");
        client.ok(secretary, post(cancelled + "/cancel"), "{\"grounds\":\"La sala no está libre\"}");
        assertThat(fixture.last(council).open()).isTrue();
        assertThat(fixture.last(council).call().inSession()).isFalse();
        client.refused(409, secretary, post(cancelled + "/attendance"), client.attendance(3, "0", "1", "2"));

        String session = begun(council, secretary, "Sede de la feria");
        client.refused(
                409,
                council.chair(),
                post("/api/rounds/" + fixture.last(council).id() + "/resume"),
                null);
        client.ok(
                secretary,
                post(session + "/items/1/leave-out"),
                "{\"data\":{\"grounds\":\"Falta un estudio\",\"then\":\"ANOTHER_SESSION\"}}");
        assertThat(fixture.last(council).held()).isTrue();
        client.ok(secretary, post(session + "/close"), "{}");
        UUID other = UUID.fromString(JsonPath.read(client.ok(secretary, get(session), null), "$.agenda[1].item"));
        assertThat(fixture.last(other).open()).isTrue();
        assertThat(fixture.last(other).call().inSession()).isFalse();
        ObjectNode next = client.filled(secretary, council.body());
        assertThat(next.path("items").size()).isEqualTo(2);
    }

    @Test
    void aStrategicItemOfTheAgendaIsDecidedAndTheChairEndsAVoteEarly() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = begun(council, secretary, "Sede de la feria");
        client.ok(secretary, post(session + "/items/2/open"), null);
        UUID item = UUID.fromString(JsonPath.read(client.ok(secretary, get(session), null), "$.agenda[1].item"));
        fixture.run(council.chair(), () -> fixture.cast(fixture.last(item).id(), Vote.APPROVE));
        client.refused(403, secretary, post(session + "/items/2/count"), null);
        client.refused(403, secretary, post(session + "/close"), "{}");
        client.ok(council.chair(), post(session + "/items/2/count"), null);
        assertThat(fixture.last(item).end().status()).isEqualTo(RoundStatus.HELD);
        assertThat(fixture.last(item).end().by()).isEqualTo(EndedBy.SESSION);
        assertThat(fixture.last(item).isFollowedBySecondCall()).isTrue();
    }

    @Test
    void onlyOneOfTwoConcurrentOpenOrCloseCommandsSucceeds() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        UUID session = client.id(begun(council, secretary, "Sede de la feria"));
        List<Throwable> opening = race(List.of(
                () -> fixture.run(
                        secretary,
                        () -> commands.run(
                                OpenPoint.class, Target.of(session).with("number", 1), SessionTextRequest.NONE)),
                () -> fixture.run(
                        council.chair(),
                        () -> commands.run(
                                OpenPoint.class, Target.of(session).with("number", 2), SessionTextRequest.NONE))));
        assertThat(opening).singleElement().isInstanceOf(StateConflict.class);
        List<Throwable> closing = race(List.of(
                () -> fixture.run(
                        council.chair(),
                        () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE)),
                () -> fixture.run(
                        council.chair(),
                        () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE))));
        assertThat(closing).singleElement().isInstanceOf(StateConflict.class);
        assertThat(client.auditLogOf(council.body())).containsOnlyOnce("council.session-closed");
    }

    @Test
    void aPointOpenedWhileTheSessionIsClosedIsCountedOrRefused() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String path = begun(council, secretary, "Sede de la feria");
        UUID session = client.id(path);

        List<Throwable> refused = race(List.of(
                () -> fixture.run(
                        secretary,
                        () -> commands.run(
                                OpenPoint.class, Target.of(session).with("number", 2), SessionTextRequest.NONE)),
                () -> fixture.run(
                        council.chair(),
                        () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE))));

        assertThat(refused).hasSizeLessThan(2).hasOnlyElementsOfType(StateConflict.class);
        String closed = client.ok(secretary, get(path), null);
        assertThat(JsonPath.<String>read(closed, "$.status")).isEqualTo("CLOSED");
        assertThat(JsonPath.<String>read(closed, "$.agenda[1].status"))
                .isEqualTo(refused.isEmpty() ? "NO_QUORUM" : "LEFT_OUT");
        assertThat(numbers(council)).containsExactly(1);
    }

    @Test
    void aBallotCastWhileTheSessionIsClosedCountsOrIsRefused() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String path = begun(council, secretary, "Sede de la feria");
        UUID session = client.id(path);
        fixture.run(
                secretary,
                () -> commands.run(OpenPoint.class, Target.of(session).with("number", 1), SessionTextRequest.NONE));
        UUID round = fixture.last(council).id();
        fixture.run(council.chair(), () -> fixture.cast(round, Vote.APPROVE));

        List<Throwable> refused = race(List.of(
                () -> fixture.run(council.members().get(1), () -> fixture.cast(round, Vote.APPROVE)),
                () -> fixture.run(
                        council.chair(),
                        () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE))));

        assertThat(refused).hasSizeLessThan(2).hasOnlyElementsOfType(StateConflict.class);
        boolean counted = fixture.rounds(council).stream()
                .filter(it -> it.id().equals(round))
                .findFirst()
                .orElseThrow()
                .seatOf(council.members().get(1))
                .orElseThrow()
                .voted();
        assertThat(counted).isEqualTo(refused.isEmpty());
        assertThat(JsonPath.<String>read(client.ok(secretary, get(path), null), "$.agenda[0].status"))
                .isEqualTo(counted ? "DECIDED" : "NO_QUORUM");
    }

    @Test
    void twoSessionsThatCloseAtOnceGetConsecutiveNumbers() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        UUID first = client.id(begun(council, secretary, "Sede de la feria"));
        UUID second = client.id(begun(council, secretary, "Nueva sede"));

        List<Throwable> refused = race(List.of(
                () -> fixture.run(
                        council.chair(),
                        () -> commands.run(CloseSession.class, Target.of(first), SessionTextRequest.NONE)),
                () -> fixture.run(
                        secretary,
                        () -> commands.run(CloseSession.class, Target.of(second), SessionTextRequest.NONE))));

        assertThat(refused).isEmpty();
        assertThat(numbers(council)).containsExactly(1, 2);
    }

    private List<Integer> numbers(SubmittedMilestone council) {
        List<Integer> numbers = JsonPath.read(
                client.ok(council.chair(), get("/api/minutes?body=" + council.body()), null), "$.items[*].number");
        return numbers.stream().sorted().toList();
    }

    /** Begins a session on the milestone and a strategic matter, with all members present. */
    private String begun(SubmittedMilestone council, UUID secretary, String other) {
        ObjectNode data = client.filled(secretary, council.body());
        data.putArray("others").addObject().put("title", other).put("text", "Se pide decidirlo");
        String session = client.convened(secretary, data);
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        return session;
    }

    private static List<Throwable> race(List<Runnable> acts) {
        ExecutorService pool = Executors.newFixedThreadPool(acts.size());
        try {
            CyclicBarrier start = new CyclicBarrier(acts.size());
            List<Future<Object>> all = new ArrayList<>();
            for (Runnable act : acts) {
                Callable<Object> call = () -> {
                    start.await();
                    act.run();
                    return true;
                };
                all.add(pool.submit(call));
            }
            List<Throwable> refused = new ArrayList<>();
            for (Future<Object> one : all) {
                try {
                    one.get();
                } catch (java.util.concurrent.ExecutionException e) {
                    refused.add(e.getCause());
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
            return refused;
        } finally {
            pool.shutdownNow();
        }
    }

    /** The form proposes a working day, which is later than this if the notice period ends before a weekend or holiday. */
    private LocalDate earliestDay(SubmittedMilestone council) {
        return noticePeriod.earliest(bodies.get(council.body()).rule());
    }
}
