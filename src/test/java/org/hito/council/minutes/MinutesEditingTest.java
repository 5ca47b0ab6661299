package org.hito.council.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.MinutesFixture.Council;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.pdf.MinutesProofs;
import org.hito.council.round.Round;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.agenda.EarlierActionItems;
import org.hito.identity.People;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how the chair and secretary edit the text of draft minutes: recorded facts do not change, no edit overwrites an
 * unseen one, and approval freezes everything.
 */
@HitoTest
@ExtendWith(SendsTwice.class)
@AtDepth(Depth.CI)
class MinutesEditingTest {

    private static final Pattern TOPIC = Pattern.compile("name=\"_topic\" value=\"([^\"]*)\"");

    @Autowired
    MinutesFixture fixture;

    @Autowired
    Community community;

    @Autowired
    MinutesList list;

    @Autowired
    MinutesPdf minutesPdf;

    @Autowired
    MinutesProofs proofs;

    @Autowired
    Commands commands;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    People people;

    @Autowired
    EarlierActionItems earlierActionItems;

    Council council;
    UUID id;

    @BeforeEach
    void aSessionWithTwoPoints() {
        council = fixture.council();
        Round first = fixture.ask(council, "Movilizar la moda");
        fixture.vote(council, first, Vote.APPROVE, 0, 1, 3, 4);
        Round second = fixture.ask(council, "Mapa del cluster");
        id = fixture.close(
                council,
                fixture.session(
                        council,
                        List.of(
                                fixture.point(1, first, AgendaStatus.DECIDED, 6, 4),
                                fixture.point(2, second, AgendaStatus.NO_QUORUM, 3, 4))));
    }

    @Test
    void editedTextAppearsVerbatimInBothLanguagesAndTheFactsAreUnchanged() throws Exception {
        Minutes drafted = minutes();
        word(council.secretary(), 1, null, "Movilizar la moda de Antioquia", "Ana expuso el plan.\nSe pidió un mapa.");
        word(council.chair(), 0, null, "Además se trató", "Se agradeció a {la sede}.");
        String moved = api(200, council.chair(), post(path() + "/points/2/place"), "{\"place\":1}");

        assertThat(JsonPath.<List<Integer>>read(moved, "$.points[*].number")).containsExactly(2, 1, 0);
        Minutes worded = minutes();
        String spanish = MinutesPdfText.text(minutesPdf.of(worded, "es"));
        assertThat(spanish)
                .contains("Punto 1. Movilizar la moda de Antioquia")
                .contains("Desarrollo Ana expuso el plan. Se pidió un mapa.")
                .contains("Además se trató Se agradeció a {la sede}.")
                .contains("1. Movilizar la moda 2.");
        assertThat(spanish.indexOf("Punto 2.")).isLessThan(spanish.indexOf("Punto 1."));
        assertThat(MinutesPdfText.text(minutesPdf.of(worded, "en")))
                .contains("Discussion Ana expuso el plan.")
                .contains("Also discussed Se agradeció a {la sede}.");
        assertThat(worded.spanish().allStrings()).containsAll(factsOf(drafted));
        assertThat(proofs.entryHash(worded)).isNotEqualTo(proofs.entryHash(drafted));

        assertThatThrownBy(() -> community.run(council.chair(), () -> approve(id, drafted.digest())))
                .isInstanceOf(StateConflict.class);
        community.run(council.chair(), () -> approve(id, worded.digest()));
        api(409, council.secretary(), post(path() + "/points/1"), sent("Otro", "Otra cosa"));
        assertThat(minutes().digest()).isEqualTo(worded.digest());
    }

    @Test
    void concurrentEditsConflictWithoutLosingEitherText() throws Exception {
        String page = "/minutes/" + id + "/points/1";
        String topic = topic(page(200, council.secretary(), get(page)));
        mvc.perform(post("/forms/word-point/draft")
                .param("_topic", topic)
                .param("title", "Movilizar la moda")
                .param("discussed", "Lo que oyó la secretaria.")
                .with(as.visitor(council.secretary())));
        word(council.chair(), 1, null, "Movilizar la moda", "Lo que oyó la presidencia.");

        String again = page(200, council.secretary(), get(page));
        assertThat(again).contains("Lo que oyó la secretaria.");
        String refused = page(409, council.secretary(), typed(page, topic(again), "Lo que oyó la secretaria."));
        assertThat(refused).contains("Lo que oyó la secretaria.", "Lo que oyó la presidencia.", "Esa versión aparece");
        String both = "Lo que oyó la presidencia. Lo que oyó la secretaria.";
        page(302, council.secretary(), typed(page, topic(refused), both));

        assertThat(MinutesPdfText.text(minutesPdf.of(minutes(), "es"))).contains(both);
        assertThat(page(200, council.secretary(), get(page))).contains(both);
        assertThat(page(200, council.chair(), get("/minutes/" + id + "/draft"))).contains(both);
    }

    @Test
    void membersCommentUntilADeadlineThatBlocksApproval() throws Exception {
        UUID member = council.members().get(2);
        String comment = "{\"text\":\"Falta el plazo del mapa.\"}";
        api(409, member, post(path() + "/points/1/comments"), comment);
        api(422, council.secretary(), post(path() + "/sharing"), "{\"until\":\"2001-01-01\"}");
        String until = calendar.today().plusDays(2).toString();
        api(200, council.secretary(), post(path() + "/sharing"), "{\"until\":\"" + until + "\"}");

        assertThat(page(200, member, get("/inbox"))).contains("comente el borrador del acta núm. 1");
        assertThat(page(200, member, get("/minutes/" + id)))
                .contains("Se reciben comentarios hasta el", "/minutes/" + id + "/draft");
        page(302, member, post("/minutes/" + id + "/points/1/comments").param("text", "Falta el plazo del mapa."));
        api(403, community.person("auditor", "AUDITOR"), post(path() + "/points/1/comments"), comment);
        api(409, council.chair(), post(path() + "/approve"), null);
        assertThat(page(200, council.secretary(), get("/minutes/" + id + "/points/1")))
                .contains("Falta el plazo del mapa.", "Sin atender");
        String awaited = "Comentarios al borrador sin atender: 1, acta núm. 1";
        assertThat(page(200, council.secretary(), get("/"))).contains(awaited);
        assertThat(page(200, council.chair(), get("/"))).contains(awaited);
        assertThat(page(200, member, get("/"))).doesNotContain(awaited);
        word(council.secretary(), 1, null, "Movilizar la moda", "El mapa estará en mayo.");
        assertThat(JsonPath.<List<Boolean>>read(
                        api(200, member, get(path() + "/draft"), null), "$.points[*].comments[*].answered"))
                .containsExactly(true);
        assertThat(page(200, council.secretary(), get("/"))).doesNotContain(awaited);

        clock.advance(Duration.ofDays(3));
        api(409, member, post(path() + "/points/1/comments"), comment);
        api(200, council.chair(), post(path() + "/approve"), null);
        assertThat(page(200, member, get("/inbox"))).doesNotContain("comente el borrador");
    }

    @Test
    void actionItemsAppearInTheMinutesAsTasksAndOnTheNextAgenda() throws Exception {
        UUID member = council.members().get(3);
        String due = calendar.today().plusDays(9).toString();
        Map<String, String> ofMember = Map.of(
                "text",
                "Llamar al alcalde",
                "person",
                people.find(member).orElseThrow().username(),
                "until",
                due);
        Map<String, String> ofOther = Map.of("text", "Traer el mapa", "name", "Pedro de la Alcaldía", "until", due);
        api(422, council.secretary(), post(path() + "/points/1"), agreed(Map.of("text", "Nadie", "until", due)));
        api(200, council.secretary(), post(path() + "/points/1"), agreed(ofMember, ofOther));

        assertThat(MinutesPdfText.text(minutesPdf.of(minutes(), "es")))
                .contains("Condiciones y compromisos")
                .contains("Llamar al alcalde Compromiso 1 member3")
                .contains("Traer el mapa Compromiso 1 Pedro de la Alcaldía");
        String task = task(member);
        assertThat(page(200, member, get("/tasks/" + task))).contains("Llamar al alcalde");
        assertThat(page(200, council.secretary(), get("/tasks/" + task(council.secretary()))))
                .contains("Traer el mapa", "Pedro de la Alcaldía");
        api(
                200,
                member,
                post("/api/tasks/" + task + "/complete"),
                "{\"data\":{\"result\":\"DONE\",\"told\":\"Dijo que sí.\"}}");
        Session next = fixture.session(council, List.of());
        assertThat(community.as(member, () -> earlierActionItems.of(next)))
                .extracting(EarlierActionItems.AgreedLine::state)
                .containsExactlyInAnyOrder("DONE", "OPEN");

        String over = JsonPath.<List<String>>read(
                        api(200, council.chair(), get(path() + "/draft"), null), "$.points[?(@.number==1)].wording.id")
                .get(0);
        api(200, council.chair(), post(path() + "/points/1").param("over", over), agreed(ofMember));
        assertThat(JsonPath.<List<?>>read(
                        api(200, council.secretary(), get("/api/tasks"), null),
                        "$.items[?(@.form=='report-agreed-task')]"))
                .isEmpty();
    }

    @Test
    void chairCreatesMinutesForAWrittenVoteAndAppointsTheirSecretary() throws Exception {
        String waiting = api(200, council.chair(), get("/api/minutes/votes"), null);
        String vote = JsonPath.<List<String>>read(waiting, "$.items[*].round").get(0);
        api(403, council.members().get(1), post("/api/minutes/votes/" + vote), null);
        assertThat(page(200, council.chair(), get("/rounds/" + vote))).contains("Elaborar el acta");
        assertThat(page(200, council.chair(), get("/"))).contains("Votación por escrito sin acta: Movilizar la moda");
        assertThat(page(200, council.chair(), get("/bodies/" + council.body())))
                .contains("Votaciones por escrito sin acta");
        String secretary = people.find(council.secretary()).orElseThrow().username();
        String told =
                api(201, council.chair(), post("/api/minutes/votes/" + vote), "{\"secretary\":\"" + secretary + "\"}");
        api(409, council.chair(), post("/api/minutes/votes/" + vote), null);

        UUID minutes = UUID.fromString(JsonPath.read(told, "$.id"));
        assertThat(page(200, council.members().get(1), get("/rounds/" + vote))).contains("/minutes/" + minutes);
        assertThat(MinutesPdfText.text(
                        minutesPdf.of(community.as(council.secretary(), () -> list.visible(minutes)), "es")))
                .contains(
                        "Acta núm. 2",
                        "Votación por escrito",
                        "Punto 1. Movilizar la moda",
                        "Aprobado con cuatro votos a favor.")
                .doesNotContain("Ausente", "Asistencia");
        api(200, council.secretary(), post("/api/minutes/" + minutes + "/points/1"), sent("Moda", "Por correo."));
        assertThat(page(
                        200,
                        council.chair(),
                        post("/minutes/" + minutes + "/approve").param("_confirmed", "")))
                .contains("Acta núm. 2");
        api(200, council.chair(), post("/api/minutes/" + minutes + "/approve"), null);
    }

    private String task(UUID person) throws Exception {
        return JsonPath.<List<String>>read(
                        api(200, person, get("/api/tasks"), null), "$.items[?(@.form=='report-agreed-task')].id")
                .get(0);
    }

    @SafeVarargs
    private static String agreed(Map<String, String>... tasks) {
        return JsonMapper.shared()
                .writeValueAsString(Map.of("data", Map.of("title", "Movilizar la moda", "tasks", List.of(tasks))));
    }

    @Test
    void membersCanReadTheDraftButNotEditIt() throws Exception {
        UUID member = council.members().get(2);
        assertThat(JsonPath.<List<?>>read(api(200, member, get(path() + "/draft"), null), "$.may"))
                .isEmpty();
        api(403, member, post(path() + "/points/1"), sent("x", "y"));
        api(403, member, post(path() + "/points/1/place"), "{\"place\":2}");
        UUID stranger = community.person("stranger", "SECRETARY");
        api(404, stranger, get(path() + "/draft"), null);
        api(404, stranger, post(path() + "/points/1"), sent("x", "y"));
        api(404, council.chair(), post(path() + "/points/9"), sent("x", "y"));
        api(422, council.chair(), post(path() + "/points/1"), sent(" ", "y"));
        api(400, council.chair(), post(path() + "/points/1/place"), "{}");
    }

    private List<String> factsOf(Minutes drafted) {
        return drafted.spanish().parts().stream()
                .flatMap(it -> it.facts().stream())
                .map(MinutesText.Fact::value)
                .toList();
    }

    private Minutes minutes() {
        return community.as(council.chair(), () -> list.visible(id));
    }

    private String path() {
        return "/api/minutes/" + id;
    }

    private void word(UUID person, int number, @Nullable String over, String title, String discussed) throws Exception {
        MockHttpServletRequestBuilder request = post(path() + "/points/" + number);
        api(200, person, over == null ? request : request.param("over", over), sent(title, discussed));
    }

    private static String sent(String title, String discussed) {
        return JsonMapper.shared().writeValueAsString(Map.of("data", Map.of("title", title, "discussed", discussed)));
    }

    private static MockHttpServletRequestBuilder typed(String page, String topic, String discussed) {
        return post(page)
                .param("_topic", topic)
                .param("_action", "complete")
                .param("title", "Movilizar la moda")
                .param("discussed", discussed);
    }

    private static String topic(String page) {
        Matcher topic = TOPIC.matcher(page);
        assertThat(topic.find()).isTrue();
        return topic.group(1);
    }

    private String page(int status, UUID person, MockHttpServletRequestBuilder request) throws Exception {
        return answered(status, request.with(as.visitor(person)));
    }

    private String api(int status, UUID person, MockHttpServletRequestBuilder request, @Nullable String body)
            throws Exception {
        return answered(
                status,
                body == null
                        ? request.with(as.person(person))
                        : request.with(as.person(person))
                                .contentType("application/json")
                                .content(body));
    }

    private String answered(int status, MockHttpServletRequestBuilder request) throws Exception {
        MockHttpServletResponse answer = mvc.perform(request).andReturn().getResponse();
        String body = answer.getContentAsString(StandardCharsets.UTF_8);
        assertThat(answer.getStatus()).as(body).isEqualTo(status);
        return body;
    }

    private void approve(UUID id, String digest) {
        commands.run(
                ApproveMinutes.class,
                new Target(Map.of("id", id.toString()), MultiValueMap.fromSingleValue(Map.of("digest", digest))));
    }
}
