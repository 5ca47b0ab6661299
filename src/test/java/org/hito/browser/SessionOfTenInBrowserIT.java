package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.identity.People;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds a session with ten agenda items of every kind from the phones of its secretary, its chair and a member, while the
 * others vote through the REST API. The minutes must match what happened.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class SessionOfTenInBrowserIT {

    private static final int SEATS = 5;

    private static final String FAIR = """
            {"data":{"title":"Sede de la feria","text":"Se pide elegir la sede.","about":"OTHER","places":1,
              "options":[{"name":"Plaza Mayor"},{"name":"Itagüí"},{"name":"Rionegro"}],
              "by":"MOST_VOTES","tie":"NOBODY","way":"SESSION"}}
            """;

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    People people;

    @Autowired
    MovableClock clock;

    @Autowired
    AutowireCapableBeanFactory beans;

    private final Map<UUID, Visitor> phones = new HashMap<>();
    private CouncilFixture fixture;
    private SessionClient client;
    private SubmittedMilestone council;
    private UUID secretary;
    private String session = "";

    @AfterEach
    void leave() {
        phones.values().forEach(Visitor::close);
        clock.release();
    }

    @Test
    void tenAgendaItemsAreHandledOnPhonesAndRecordedInTheMinutes() throws IOException {
        fixture = beans.createBean(CouncilFixture.class);
        client = beans.createBean(SessionClient.class);
        council = fixture.council(SEATS, Rules.secretBallot(), List.of());
        secretary = fixture.secretary(council);
        String minutes = lastMinutes();
        UUID first = fixture.submitForAnotherInitiative(council).item();
        UUID second = fixture.submitForAnotherInitiative(council).item();
        UUID project = fixture.project(council, "Laboratorio compartido");
        UUID fair = UUID.fromString(JsonPath.read(
                client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), FAIR), "$.item"));
        convene(minutes, first.toString(), second.toString(), project.toString(), fair.toString());
        arrange();
        clock.moveTo(client.planned("/api" + session, secretary));
        Visitor roll = phone(secretary).open(session);
        roll.page.locator("select[id^=seat-]:has(option[value=''])").all().forEach(it -> it.selectOption("IN_PERSON"));
        roll.tap("form[action$='/attendance'] button");

        open(1);
        handsForAll(1);
        open(2);
        vote(council.members().get(1), "input[name=vote][value=APPROVE]");
        cast(first, Vote.APPROVE, 2, 3);
        open(3);
        cast(second, Vote.RETURN, 0, 1, 2);
        open(4);
        cast(project, Vote.APPROVE, 0, 3, 4);
        open(5);
        vote(council.chair(), "input[name=option][value='2']");
        List.of("2", "1", "2", "3").forEach(option -> choose(fair, option));
        open(6);
        phone(secretary).tap("form[action$='/items/6/count'] button");
        open(7);
        phone(council.chair()).open(session).tap("form[action$='/consent'] button");
        clock.advance(Duration.ofMinutes(3));
        count(council.chair(), 7);
        open(8);
        vote(council.members().get(1), "input[name=vote][value=APPROVE]");
        cast(item(8), Vote.APPROVE, 0, 2, 3);
        cast(item(8), Vote.REJECT, 4);
        open(10);
        cast(item(10), Vote.APPROVE, 0, 1, 2);
        open(9);
        cast(item(9), Vote.APPROVE, 1);
        gone(2, 3, 4);
        count(council.chair(), 9);
        sure(phone(secretary).open(session), "form[action$='/close'] button");
        phone(secretary).assertNoPageProblems();

        phone(secretary).tap("a[href^='/minutes/']").assertNoPageProblems();
        byte[] pdf = phone(secretary).file(phone(secretary).path() + "/pdf?lang=es");
        says(MinutesPdfText.text(pdf));
    }

    private static void says(String words) {
        assertThat(between(words, "fue el siguiente: ", " Punto 1."))
                .isEqualTo(String.join(
                        " ",
                        "1. Aprobación del acta núm. 1",
                        "2. M1 Actores movilizados",
                        "3. M1 Actores movilizados",
                        "4. Laboratorio compartido",
                        "5. Sede de la feria",
                        "6. Informe del observatorio",
                        "7. Reglamento interno",
                        "8. Retiro de un aliado",
                        "9. Calendario",
                        "10. Convenio marco"));
        assertThat(point(words, 1)).contains("Aprobado", "cinco votos a favor");
        assertThat(point(words, 2))
                .contains("Aprobado con tres votos a favor.", "Votaron a favor member1, member2 y member3.");
        assertThat(point(words, 3))
                .contains("Devuelto para ajustes", "Votaron por la devolución member0, member1 y member2.");
        assertThat(point(words, 4)).contains("Aprobado con tres", "Votaron a favor member0, member3 y member4.");
        assertThat(point(words, 5))
                .contains(
                        "eligió: Itagüí.",
                        "tres votos por Itagüí, un voto por Plaza Mayor y un voto por Rionegro",
                        "Por Itagüí votaron member0, member1 y member3.");
        assertThat(point(words, 6)).contains("a cargo de Ana Gómez", "El Consejo se dio por informado.");
        assertThat(point(words, 7)).contains("Aprobado sin objeciones");
        assertThat(point(words, 8))
                .contains("Aprobado con cuatro votos a favor y uno en contra. La votación fue secreta.")
                .doesNotContain("member");
        assertThat(point(words, 9)).contains("Aprobado con tres", "Votaron a favor member0, member1 y member2.");
        assertThat(between(words, "Punto 10.", "Cierre"))
                .contains("No hubo quórum", "dos estaban presentes", "El quórum era de tres.");
    }

    private static String point(String words, int number) {
        return between(words, "Punto " + number + ".", "Punto " + (number + 1) + ".");
    }

    private static String between(String words, String from, String to) {
        int begin = words.indexOf(from) + from.length();
        return words.substring(begin, words.indexOf(to, begin));
    }

    /** Creates the minutes of a session that decided on one milestone. */
    private String lastMinutes() {
        String first = client.convened(secretary, council.body());
        clock.moveTo(client.planned(first, secretary));
        client.ok(secretary, post(first + "/attendance"), client.attendance(SEATS, "0", "1", "2"));
        client.ok(secretary, post(first + "/items/1/open"), null);
        cast(council.item(), Vote.APPROVE, 0, 1, 2);
        client.ok(secretary, post(first + "/close"), "{}");
        return JsonPath.read(
                client.ok(secretary, get("/api/minutes?session=" + client.id(first)), null), "$.items[0].id");
    }

    private void convene(String... items) {
        ObjectNode data = client.filled(secretary, council.body());
        var asked = data.putArray("items");
        List.of(items).forEach(asked::add);
        var others = data.putArray("others");
        others.addObject()
                .put("title", "Informe del observatorio")
                .put("heard", true)
                .put("presenter", "Ana Gómez");
        for (String title : List.of("Reglamento interno", "Retiro de un aliado", "Convenio marco", "Calendario")) {
            others.addObject()
                    .put("title", title)
                    .put("text", "Se pide decidir sobre «" + title + "».")
                    .put("onlyInSession", true);
        }
        session = client.convened(secretary, data).substring("/api".length());
    }

    /** Moves the last agenda item up by one, and makes the vote on the eighth secret. */
    private void arrange() {
        Visitor visitor = phone(secretary).open(session + "/agenda").tap("button[name=up][value='10']");
        visitor.page.locator("input[name=secret][value='8']").check();
        visitor.tap("form[action$='/agenda'] button.btn-primary");
    }

    private void open(int point) {
        phone(secretary).open(session).tap("form[action$='/items/" + point + "/open'] button");
    }

    private void handsForAll(int point) {
        Visitor visitor = phone(secretary).tap("a[href$='/items/" + point + "/hands']");
        visitor.page.locator("select[name=everybody]").selectOption("APPROVE");
        visitor.tap("button[name=_action][value=complete]");
        visitor.tap("form[action$='/items/" + point + "/count'] button");
    }

    private void count(UUID person, int point) {
        sure(phone(person).open(session), "form[action$='/items/" + point + "/count'] button");
    }

    private void vote(UUID member, String choice) {
        Visitor visitor = phone(member).open(session).tap("a.go-vote");
        visitor.tap("label:has(" + choice + ")").tap("form.ballot button.btn-primary");
    }

    private void cast(UUID item, Vote vote, int... members) {
        for (int member : members) {
            fixture.run(
                    council.members().get(member),
                    () -> fixture.cast(fixture.last(item).id(), vote));
        }
    }

    /** Casts the ballot of the next member who has not voted. */
    private void choose(UUID item, String option) {
        var round = fixture.last(item);
        UUID next = round.roll().stream()
                .filter(it -> !it.voted())
                .findFirst()
                .orElseThrow()
                .holder();
        client.ok(next, put("/api/rounds/" + round.id() + "/ballot"), "{\"data\":{\"option\":\"" + option + "\"}}");
    }

    private void gone(int... members) {
        Visitor visitor = phone(secretary).open(session);
        for (int member : members) {
            visitor.page.locator("#seat-" + council.seats().get(member)).selectOption("ABSENT");
        }
        visitor.tap("form[action$='/attendance'] button");
    }

    private UUID item(int point) {
        return UUID.fromString(JsonPath.<List<String>>read(
                        client.ok(secretary, get("/api" + session), null),
                        "$.agenda[?(@.number == " + point + ")].item")
                .get(0));
    }

    private static void sure(Visitor visitor, String button) {
        visitor.tap(button).tap("#ask button[value=yes]");
    }

    private Visitor phone(UUID person) {
        return phones.computeIfAbsent(
                person,
                it -> Visitor.withSession(
                        port,
                        Screen.PHONE,
                        as.session(people.find(it).orElseThrow().username())));
    }
}
