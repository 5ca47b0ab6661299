package org.hito.council.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.consent.Consent;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that the minutes record who was present and when, how each vote was cast, and who objected. */
@HitoTest
class RecordInMinutesTest {

    private static final String APPROVE = "{\"data\":{\"vote\":\"APPROVE\"}}";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CouncilCommands councils;

    @Autowired
    MinutesList list;

    @Autowired
    MinutesPdf minutesPdf;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    SubmittedMilestone council;
    UUID secretary;
    UUID substitute;
    String session;

    @Test
    void minutesRecordAttendanceChangesAndHowEachVoteWasCast() throws IOException {
        council(Rules.withSubstitutes());
        SubmittedMilestone second = fixture.submitForAnotherInitiative(council);
        session = client.convened(secretary, council.body());
        begin();
        String began = hour();

        open(1);
        String round = "/api/rounds/" + fixture.last(council).id();
        client.ok(council.chair(), post(round + "/consent"), null);
        client.ok(council.members().get(1), post(round + "/consent/objection"), null);
        client.ok(
                secretary,
                post(session + "/items/1/show-of-hands"),
                hands("APPROVE", "APPROVE", "APPROVE", "APPROVE", "NOT_SHOWN"));
        client.ok(council.members().get(1), put(round + "/ballot"), APPROVE);
        client.ok(
                council.members().get(3),
                put(round + "/ballot"),
                "{\"data\":{\"vote\":\"REJECT\",\"grounds\":\"No hay dinero\"}}");
        client.ok(council.members().get(4), put(round + "/ballot"), APPROVE);
        client.ok(secretary, post(session + "/items/1/show-of-hands"), hands("APPROVE", "APPROVE"));
        client.ok(secretary, post(session + "/items/1/count"), null);
        assertThat(fixture.last(council).roll().stream().map(it -> it.ballot().way()))
                .containsExactly(Way.HAND, Way.OWN, Way.HAND, Way.OWN, Way.OWN);
        assertThat(Answer.of(mvc, 200, get(session.substring("/api".length())).with(as.visitor(secretary))))
                .contains("2 votos a mano alzada");
        assertThat(JsonPath.<List<String>>read(client.ok(secretary, get(round), null), "$.roll[*].ballot.way"))
                .containsExactly("HAND", "OWN", "HAND", "OWN", "OWN");

        clock.advance(Duration.ofMinutes(4));
        attend("P", "P", "P", "P", "P");
        String holderCame = hour();
        clock.advance(Duration.ofMinutes(5));
        attend("P", "A", "P", "P", "P");
        String left = hour();
        clock.advance(Duration.ofMinutes(1));
        attend("P", "P", "P", "P", "P");
        String back = hour();

        open(2);
        client.ok(council.chair(), post("/api/rounds/" + fixture.last(second).id() + "/consent"), null);
        attend("P", "P", "A", "A", "A");
        String emptied = hour();
        clock.advance(Consent.TIME.plusSeconds(1));
        client.ok(council.chair(), post(session + "/items/2/count"), null);
        assertThat(fixture.last(second).tally().cast())
                .as("silence that carries nothing is no vote")
                .isZero();
        assertThat(fixture.last(second).roll()).isNotEmpty().noneMatch(it -> it.hasCast());
        client.ok(secretary, post(session + "/close"), "{}");

        assertThat(written())
                .contains("estaban presentes cinco miembros, de un total de cinco")
                .contains("substitute Entidad 3 Suplente de member2, hasta las " + holderCame)
                .contains("member2 Entidad 3 Presencial, de " + holderCame + " a " + emptied)
                .contains("member1 Entidad 2 Presencial, hasta las " + left + ". Presencial, desde las " + back)
                .contains("A las " + began + " member1 (Entidad 2) se opuso a aprobarlo sin votación.")
                .contains("Entidad 1 member0 A favor, a mano alzada")
                .contains("Entidad 2 member1 A favor Entidad 3")
                .contains("Entidad 3 substitute (suplente de member2) A favor, a mano alzada")
                .contains("Entidad 4 member3 En contra No hay dinero")
                .contains("Después votó en su dispositivo, y ese es el voto que cuenta.")
                .contains("No hubo quórum para decidir")
                .contains("De cinco miembros habilitados, dos estaban presentes y ninguno votó. El quórum era de tres.")
                .doesNotContain("dos votos a favor");
    }

    @Test
    void secretVoteListsVotersButDoesNotLinkReasonsToVotes() throws IOException {
        council(Rules.secretWithSubstitutes());
        session = client.convened(secretary, council.body());
        client.ok(secretary, post(session + "/agenda"), "{\"points\":[{\"number\":1,\"secret\":true}]}");
        begin();
        open(1);
        String round = "/api/rounds/" + fixture.last(council).id();
        for (UUID voter : List.of(council.chair(), council.members().get(1), substitute)) {
            client.ok(voter, put(round + "/ballot"), APPROVE);
        }
        client.ok(council.members().get(3), put(round + "/ballot"), against("REJECT", "Zona sin agua"));
        client.ok(council.members().get(4), put(round + "/ballot"), against("ABSTAIN", "Ayer no lo leí"));

        String told = client.ok(secretary, get(round), null);
        assertThat(JsonPath.<List<String>>read(told, "$.secretGrounds"))
                .containsExactly("Ayer no lo leí", "Zona sin agua");
        assertThat(JsonPath.<List<Object>>read(told, "$.secretVotes[*].grounds"))
                .containsOnlyNulls();
        assertThat(fixture.last(council).tally().count(Vote.REJECT)).isOne();
        client.ok(secretary, post(session + "/close"), "{}");

        assertThat(written())
                .contains("Entidad 3 substitute (suplente de member2) Votó en secreto")
                .contains("Razón de un voto: Ayer no lo leí Razón de un voto: Zona sin agua")
                .doesNotContain("En contra: Zona", "Abstención: Ayer");
    }

    private void council(CouncilRule rule) {
        council = fixture.council(5, rule, List.of());
        secretary = fixture.secretary(council);
        substitute = fixture.person("substitute", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(2), substitute, LocalDate.of(2024, 1, 1), null));
    }

    private void begin() {
        clock.moveTo(client.planned(session, secretary));
        attend("P", "P", "S", "P", "P");
    }

    private void open(int number) {
        client.ok(secretary, post(session + "/items/" + number + "/open"), null);
    }

    /** P in person, S by substitute, A absent. */
    private void attend(String... seats) {
        client.ok(
                secretary,
                post(session + "/attendance"),
                Stream.of(seats)
                        .map(it -> it.equals("P") ? "IN_PERSON" : it.equals("S") ? "SUBSTITUTE" : "ABSENT")
                        .map("{\"mode\":\"%s\"}"::formatted)
                        .collect(Collectors.joining(",", "{\"data\":{\"seats\":[", "]}}")));
    }

    private static String hands(String... votes) {
        return Stream.of(votes)
                .map("{\"vote\":\"%s\"}"::formatted)
                .collect(Collectors.joining(",", "{\"data\":{\"hands\":[", "]}}"));
    }

    private static String against(String vote, String grounds) {
        return "{\"data\":{\"vote\":\"" + vote + "\",\"grounds\":\"" + grounds + "\"}}";
    }

    private String hour() {
        return DateTimeFormatter.ofPattern("HH:mm").format(calendar.at(clock.instant()));
    }

    private String written() throws IOException {
        String found = client.ok(secretary, get("/api/minutes?session=" + client.id(session)), null);
        UUID id = UUID.fromString(JsonPath.read(found, "$.items[0].id"));
        Minutes minutes = fixture.as(council.chair(), () -> list.visible(id));
        return MinutesPdfText.text(minutesPdf.of(minutes, "es"))
                + MinutesPdfText.text(minutesPdf.annex(minutes, "es").content());
    }
}
