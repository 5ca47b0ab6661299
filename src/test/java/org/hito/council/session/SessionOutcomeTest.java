package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.EndedBy;
import org.hito.council.round.Round;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.integration.event.EventFeed;
import org.hito.platform.MovableClock;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests what counts in a session, and what happens to its items if it is moved, cancelled or closed early. */
@HitoTest
class SessionOutcomeTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CouncilCommands councils;

    @Autowired
    PendingActionCollector pendingActionCollector;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Test
    void nothingIsDecidedOnceTheQuorumHasLeftTheRoom() {
        SubmittedMilestone council = fixture.council(7);
        UUID secretary = fixture.secretary(council);
        String session = voting(council, secretary, "0", "1", "2", "3");
        fixture.vote(council, 0, Vote.APPROVE);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.vote(council, 2, Vote.RETURN);
        fixture.vote(council, 3, Vote.APPROVE);
        assertThat(fixture.last(council).tally().quorum()).isTrue();
        client.ok(secretary, post(session + "/attendance"), client.attendance(7, "0", "1"));
        client.ok(council.chair(), post(session + "/items/1/count"), null);

        Round left = fixture.last(council);
        assertThat(left.end().status()).isEqualTo(RoundStatus.HELD);
        assertThat(left.end().by()).isEqualTo(EndedBy.SESSION);
        assertThat(left.tally().cast()).as("ballots stay on record").isEqualTo(4);
        assertThat(JsonPath.<List<String>>read(client.ok(secretary, get(session), null), "$.agenda[0].possible"))
                .containsExactly(
                        "Sin quórum: asistieron 2 de los 7 miembros habilitados y se requerían 4. El asunto sigue a consideración del consejo.");
    }

    @Test
    void aVoteIsSettledEarlyOnlyWhileTheQuorumIsThereAndCountsThoseWhoLeft() {
        SubmittedMilestone council = fixture.council(7);
        UUID secretary = fixture.secretary(council);
        String session = voting(council, secretary, "0", "1", "2", "3");
        for (int member : List.of(0, 1, 2)) {
            fixture.vote(council, member, Vote.APPROVE);
        }
        client.ok(secretary, post(session + "/attendance"), client.attendance(7, "0", "3"));
        fixture.vote(council, 3, Vote.APPROVE);
        assertThat(fixture.last(council).open())
                .as("four of seven approve, two are there")
                .isTrue();

        client.ok(secretary, post(session + "/attendance"), client.attendance(7, "0", "3", "4", "5"));
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(fixture.last(council).tally().cast()).isEqualTo(4);
    }

    @Test
    void minutesPrintTheNumbersOfTheRuleAtTheCount() {
        SubmittedMilestone council = fixture.council(7);
        UUID secretary = fixture.secretary(council);
        String session = voting(council, secretary, "0", "1", "2", "3", "4");
        for (int member : List.of(3, 4)) {
            fixture.run(
                    council.members().get(member),
                    () -> councils.recuse(fixture.last(council).id(), "Somos proveedores"));
        }
        for (int member : List.of(0, 1, 2)) {
            fixture.vote(council, member, Vote.APPROVE);
        }
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
        String seen = client.ok(secretary, get(session), null);
        assertThat(JsonPath.<Integer>read(seen, "$.agenda[0].present")).isEqualTo(3);
        assertThat(JsonPath.<Integer>read(seen, "$.agenda[0].needed")).isEqualTo(3);

        client.ok(secretary, post(session + "/close"), "{}");
        String minutes = "/api/minutes/"
                + JsonPath.<List<String>>read(
                                client.ok(secretary, get("/api/minutes?session=" + client.id(session)), null),
                                "$.items[*].id")
                        .get(0);
        assertThat(client.ok(secretary, get(minutes), null))
                .contains("Aprobado con tres votos a favor.")
                .contains(
                        "De cinco miembros habilitados, tres estaban presentes y tres votaron. El quórum era de tres");
    }

    @Test
    void cancellingResumesAWrittenVoteWithItsBallotsAndOpensNoElection() {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        fixture.vote(council, 1, Vote.APPROVE);
        client.ok(
                secretary,
                post("/api/rounds/" + fixture.last(council).id() + "/phoned-votes"),
                "{\"seat\":\"" + council.seats().get(2) + "\",\"vote\":\"APPROVE\"}");
        Round put = fixture.last(council);
        UUID before = put.id();
        clock.advance(Duration.ofHours(30));
        String session = client.convened(secretary, withElection(secretary, council));
        UUID election = item(session, secretary, 1);
        client.ok(secretary, post(session + "/cancel"), "{\"grounds\":\"La sala no está libre\"}");

        Round goesOn = fixture.last(council);
        assertThat(goesOn.open()).isTrue();
        assertThat(goesOn.id()).isNotEqualTo(before);
        assertThat(goesOn.call().inSession()).isFalse();
        assertThat(goesOn.tally().cast()).isOne();
        assertThat(goesOn.deadline()).as("the day that it had").isEqualTo(put.deadline());
        assertThat(goesOn.openedAt()).isCloseTo(put.openedAt(), within(1, ChronoUnit.SECONDS));
        assertThat(fixture.taskDueDates(council)).containsOnly(put.deadline());
        assertThat(client.ok(secretary, get("/api/rounds/" + goesOn.id() + "/phoned-votes"), null))
                .contains(council.seats().get(2).toString());
        assertThat(fixture.openTasks(council))
                .as("who has voted is not asked again")
                .isEqualTo(4);
        assertThat(rounds(election)).isZero();
        assertThat(awaited(secretary)).singleElement().satisfies(it -> {
            assertThat(it.args()).containsEntry("points", "1");
            assertThat(it.path()).isEqualTo("/bodies/" + council.body() + "/sessions/new");
        });
        client.convened(secretary, client.filled(secretary, council.body()));
        assertThat(awaited(secretary)).isEmpty();
    }

    @Test
    void closingStartsWrittenVotesAndDefersAnElectionToTheNextSession() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, withElection(secretary, council));
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        UUID election = item(session, secretary, 1);
        client.ok(secretary, post(session + "/close"), "{}");
        assertThat(fixture.last(council).open()).isTrue();
        assertThat(rounds(election)).isZero();
        assertThat(awaited(secretary)).hasSize(1);
    }

    @Test
    void aSessionIsMovedWithItsAgendaAndItsInvitationsFollow() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        LocalDate day = LocalDate.ofInstant(client.planned(session, secretary), TestClock.ZONE);
        client.refused(403, council.members().get(1), post(session + "/move"), to(day.plusDays(7)));
        client.refused(409, secretary, post(session + "/move"), to(day));
        client.refused(409, secretary, post(session + "/move"), to(day.minusDays(4)));
        client.refused(422, secretary, post(session + "/move"), "{\"date\":\"2001-01-01\"}");
        client.refused(422, secretary, post(session + "/move"), "{\"date\":\"2040-01-01\",\"time\":\"late\"}");

        String moved = client.ok(secretary, post(session + "/move"), to(day.plusDays(7)));
        assertThat(JsonPath.<String>read(moved, "$.planned")).startsWith(day.plusDays(7) + "T09:00");
        assertThat(JsonPath.<List<String>>read(moved, "$.agenda[*].title")).containsExactly("M1 Actores movilizados");
        assertThat(JsonPath.<String>read(moved, "$.notice")).endsWith("y se reprogramó.");
        assertThat(client.text(secretary, get(session + "/calendar"))).contains("SEQUENCE:1");
        assertThat(fixture.last(council).end().grounds())
                .contains(String.valueOf(day.plusDays(7).getDayOfMonth()));
        assertThat(client.auditLogOf(council.body())).contains("council.session-moved");
    }

    @Test
    void eachMoveEmitsOneEventEvenIfDateAndPlaceBothChange(@Autowired EventFeed feed) {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        long start = feed.head();

        client.ok(secretary, post(session + "/move"), "{\"date\":\"2040-01-10\",\"place\":\"Sala 2\"}");
        client.ok(secretary, post(session + "/move"), "{\"place\":\"Sala 3\"}");

        assertThat(feed.after(start, 200))
                .filteredOn(it -> it.type().equals("hito.session.moved"))
                .hasSize(2);
    }

    private static String to(LocalDate day) {
        return "{\"date\":\"" + day + "\"}";
    }

    private tools.jackson.databind.node.ObjectNode withElection(UUID secretary, SubmittedMilestone council) {
        var data = client.filled(secretary, council.body());
        data.putArray("others")
                .addObject()
                .put("title", "Elección de la presidencia")
                .put("text", "Se elige a quien preside")
                .put("onlyInSession", true);
        return data;
    }

    private UUID item(String session, UUID reader, int point) {
        return UUID.fromString(JsonPath.read(client.ok(reader, get(session), null), "$.agenda[" + point + "].item"));
    }

    private int rounds(UUID item) {
        return jdbc.sql("SELECT count(*) FROM council_round WHERE item = ?")
                .param(item)
                .query(Integer.class)
                .single();
    }

    private List<PendingAction> awaited(UUID person) {
        return fixture.as(person, pendingActionCollector::mine).stream()
                .filter(it -> it.key().equals("council.session.points-awaited"))
                .toList();
    }

    /** Opens the vote on the milestone in a session, with these members present. */
    private String voting(SubmittedMilestone council, UUID secretary, String... present) {
        String session = client.convened(secretary, council.body());
        clock.moveTo(client.planned(session, secretary).plus(Duration.ofMinutes(2)));
        client.ok(
                secretary,
                post(session + "/attendance"),
                client.attendance(council.members().size(), present));
        client.ok(secretary, post(session + "/items/1/open"), null);
        return session;
    }
}
