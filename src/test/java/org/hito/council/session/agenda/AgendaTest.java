package org.hito.council.session.agenda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Tests an agenda's order, items without a vote, presenters and attached files. */
@HitoTest
@ExtendWith(SendsTwice.class)
class AgendaTest {

    private static final String MILESTONE = "M1 Actores movilizados";
    private static final String REPORT = "Informe de la dirección";
    private static final String ANY_OTHER = "Proposiciones y varios";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    @Test
    void anInformationalItemIsOpenedAndEndsWithoutAVote() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, withReport(secretary, council));
        assertThat(titles(session, secretary)).containsExactly(REPORT, MILESTONE, ANY_OTHER);
        client.ok(secretary, post(session + "/items/1/guests"), "{\"name\":\"Marta Ruiz\"}");
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0"));

        String now = client.ok(secretary, post(session + "/items/1/open"), null);
        assertThat(JsonPath.<String>read(now, "$.agenda[0].status")).isEqualTo("OPEN");
        assertThat(JsonPath.<List<String>>read(now, "$.agenda[0].may"))
                .contains("count")
                .doesNotContain("hands", "vote");
        client.refused(409, secretary, post(session + "/items/2/open"), null);
        client.refused(403, council.members().get(1), post(session + "/items/1/count"), null);
        String heard = client.ok(secretary, post(session + "/items/1/count"), null);
        assertThat(JsonPath.<String>read(heard, "$.agenda[0].status")).isEqualTo("DECIDED");
        assertThat(JsonPath.<Object>read(heard, "$.agenda[0].outcome")).isNull();

        String page = session.substring("/api".length());
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(secretary))))
                .contains("» pasa a votación por escrito");

        client.ok(secretary, post(session + "/close"), "{}");
        assertThat(fixture.last(council).open())
                .as("the milestone goes on in writing")
                .isTrue();
        assertThat(minutes(session, secretary))
                .contains(
                        "El Consejo se dio por informado.",
                        "Proposiciones y varios",
                        "a cargo de Ana Gómez",
                        "Invitados",
                        "Marta Ruiz")
                .doesNotContain("era de cero");
        assertThat(client.auditLogOf(council.body())).contains("council.point-taken-up", "council.point-heard");
    }

    @Test
    void pagesAnnounceAnInformationalItemAndOmitNeedlessCarryOverWarnings() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        ObjectNode data = withReport(secretary, council).put("mode", "REMOTE");
        data.putArray("items");
        String session = client.convened(secretary, data);
        String form = client.ok(secretary, get(session + "/attendance"), null);
        assertThat(JsonPath.<List<String>>read(form, "$.data.seats[*].mode")).isEmpty();
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0"));

        String page = session.substring("/api".length());
        assertThat(notice(page + "/items/1/open", secretary)).isEqualTo("council.session.listens");
        client.ok(secretary, post(session + "/items/1/count"), null);
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(secretary))))
                .as("only what is brought up is left")
                .contains("Cerrar la sesión")
                .doesNotContain("» pasa a votación por escrito", "» queda para la próxima sesión");
    }

    private String notice(String act, UUID person) {
        try {
            return String.valueOf(mvc.perform(post(act).with(as.visitor(person)).with(csrf()))
                    .andReturn()
                    .getFlashMap()
                    .get("notice"));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void itemsOfACancelledSessionCarryOverWithoutDuplicatingTheDefaultAgenda() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session =
                client.convened(secretary, withReport(secretary, council).put("keepAgenda", true));
        client.ok(secretary, post(session + "/cancel"), "{\"grounds\":\"La sala no está libre\"}");

        ObjectNode next = client.filled(secretary, council.body());
        assertThat(next.path("items")).hasSize(2);
        assertThat(next.has("others")).isFalse();
        assertThat(next.path("anyOther").asBoolean()).isTrue();
        String second = client.convened(secretary, next);
        assertThat(titles(second, secretary)).containsExactlyInAnyOrder(MILESTONE, REPORT, ANY_OTHER);
        ObjectNode third = client.filled(secretary, council.body());
        assertThat(third.path("others").path(0).path("presenter").asString()).isEqualTo("Ana Gómez");
    }

    @Test
    void aBodyCanHaveNamedAgendaTemplatesBesidesItsDefault() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        client.convened(secretary, withReport(secretary, council).put("agendaName", "Extraordinaria"));
        assertThat(client.filled(secretary, council.body()).has("others"))
                .as("the usual one is another")
                .isFalse();
        String agendas = "/api/bodies/" + council.body() + "/agendas";
        client.refused(403, council.members().get(1), get(agendas), null);
        String named = client.ok(secretary, get(agendas), null);
        assertThat(JsonPath.<List<String>>read(named, "$[*].name")).containsExactly("Extraordinaria");
        String id = JsonPath.read(named, "$[0].id");

        String form = client.ok(secretary, get("/api/forms/convene-session?about=" + id), null);
        assertThat(JsonPath.<String>read(form, "$.data.body"))
                .isEqualTo(council.body().toString());
        assertThat(JsonPath.<List<String>>read(form, "$.data.others[*].title")).containsExactly(REPORT);
        assertThat(JsonPath.<Boolean>read(form, "$.data.anyOther")).isTrue();
        String page = "/bodies/" + council.body() + "/sessions/new";
        for (String path : List.of(page, page + "/" + id)) {
            MockHttpServletResponse shown = mvc.perform(get(path).with(as.visitor(secretary)))
                    .andReturn()
                    .getResponse();
            assertThat(shown.getContentAsString(StandardCharsets.UTF_8))
                    .contains(
                            "Plantilla del orden del día",
                            page + "/" + id,
                            agendas.substring("/api".length()) + "/" + id + "/remove");
            assertThat(shown.getContentAsString(StandardCharsets.UTF_8).contains(REPORT))
                    .isEqualTo(path.endsWith(id));
        }
        client.refused(204, secretary, delete(agendas + "/" + id), null);
        assertThat(client.ok(secretary, get(agendas), null)).isEqualTo("[]");
    }

    @Test
    void pointsArePutInOrderAndKeepTheirNumbers() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, withReport(secretary, council));
        client.refused(403, council.members().get(1), post(session + "/agenda"), order(3, 2, 1));
        client.refused(409, secretary, post(session + "/agenda"), order(2, 1));
        client.refused(422, secretary, post(session + "/agenda"), "{\"points\":[{\"number\":1,\"minutes\":0}]}");

        String arranged = client.ok(secretary, post(session + "/agenda"), order(3, 2, 1));
        assertThat(titles(session, council.members().get(1)))
                .as("what is brought up stays last")
                .containsExactly(MILESTONE, REPORT, ANY_OTHER);
        assertThat(JsonPath.<List<Integer>>read(arranged, "$.agenda[*].number")).containsExactly(2, 1, 3);
        assertThat(JsonPath.<List<Integer>>read(arranged, "$.agenda[*].place")).containsExactly(1, 2, 3);
        assertThat(client.text(secretary, get(session + "/calendar"))).contains("1. " + MILESTONE);
    }

    @Test
    void anAgendaItemsFileIsReadableOnlyByThoseWhoSeeTheSession() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, withReport(secretary, council));
        MockMultipartFile file = new MockMultipartFile(
                "file", "informe.txt", "text/plain", "Avance del trimestre".getBytes(StandardCharsets.UTF_8));
        sent(403, session, council.members().get(1), file);
        String added = sent(200, session, secretary, file);
        String paper = "/api" + JsonPath.<String>read(added, "$.agenda[0].papers[0].href");
        assertThat(client.text(council.members().get(1), get(paper))).isEqualTo("Avance del trimestre");
        client.refused(404, fixture.council(3).members().get(1), get(paper), null);

        jdbc.sql("UPDATE council_agenda_paper SET content = set_byte(content, 0, 66) WHERE id = ?::uuid")
                .param(paper.substring(paper.lastIndexOf('/') + 1))
                .update();
        client.refused(409, secretary, get(paper), null);

        String removed = client.ok(secretary, delete(paper), null);
        assertThat(JsonPath.<List<Object>>read(removed, "$.agenda[0].papers")).isEmpty();
        client.refused(404, secretary, get(paper), null);
    }

    @Test
    void aFileIsRemovedAtTheSessionToWhichItsMatterHasMoved() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String first = client.convened(secretary, council.body());
        String added = sent(
                200,
                first,
                secretary,
                new MockMultipartFile("file", "anexo.txt", "text/plain", "Cifras".getBytes(StandardCharsets.UTF_8)));
        String href = JsonPath.read(added, "$.agenda[0].papers[-1].href");
        client.ok(secretary, post(first + "/cancel"), "{\"grounds\":\"No hay sala\"}");
        String second = client.convened(secretary, council.body());
        assertThat(client.text(secretary, get(second))).contains("anexo.txt");

        String removed = client.ok(secretary, delete(second + href.substring(href.indexOf("/papers/"))), null);

        assertThat(removed).doesNotContain("anexo.txt");
    }

    @Test
    void aPointRemovedInTimeIsOmittedAndALateOneIsShownAsLeftOut(@Autowired RecordCheck records) throws Exception {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, withReport(secretary, council));
        String added = sent(
                200,
                session,
                secretary,
                new MockMultipartFile("file", "a.txt", "text/plain", "Cifras".getBytes(StandardCharsets.UTF_8)));
        String grounds = "{\"grounds\":\"Falta un estudio\"}";

        String shown = client.ok(secretary, post(session + "/items/1/leave-out"), grounds);

        assertThat(JsonPath.<List<String>>read(shown, "$.agenda[*].title")).containsExactly(MILESTONE, ANY_OTHER);
        assertThat(JsonPath.<List<Integer>>read(shown, "$.agenda[*].place")).containsExactly(1, 2);
        assertThat(client.text(secretary, get(session + "/calendar")))
                .contains("1. " + MILESTONE)
                .doesNotContain(REPORT);
        assertThat(client.text(secretary, get("/api" + JsonPath.read(added, "$.agenda[0].papers[0].href"))))
                .as("the matter keeps its file")
                .isEqualTo("Cifras");

        client.ok(secretary, post(session + "/items"), "{\"title\":\"Sede\",\"text\":\"Dónde\"}");
        client.ok(secretary, post(session + "/items"), "{\"title\":\"Fecha\",\"text\":\"Cuándo\"}");
        String page = session.substring("/api".length());
        Answer.of(
                mvc,
                302,
                post(page + "/items/4/leave-out")
                        .param("grounds", "Sobra")
                        .with(as.visitor(secretary))
                        .with(csrf()));
        client.ok(secretary, post(session + "/agenda"), order(5, 2, 3));
        clock.moveTo(client.planned(session, secretary));
        shown = client.ok(secretary, post(session + "/items/5/leave-out"), grounds);
        assertThat(JsonPath.<List<String>>read(shown, "$.agenda[*].status"))
                .containsExactly("LEFT_OUT", "WAITING", "WAITING");
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        client.ok(secretary, post(session + "/close"), "{}");

        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(secretary))))
                .contains("Fecha")
                .doesNotContain(REPORT);
        assertThat(minutes(session, secretary))
                .contains("1. Fecha", "2. " + MILESTONE)
                .doesNotContain(REPORT, "Sede");
        assertThat(records.on(page)).isEmpty();
    }

    private String sent(int status, String session, UUID person, MockMultipartFile file) throws Exception {
        MockHttpServletResponse answer = mvc.perform(multipart(session + "/items/1/papers")
                        .file(file)
                        .header("Authorization", "Bearer " + client.token(person)))
                .andReturn()
                .getResponse();
        assertThat(answer.getStatus()).isEqualTo(status);
        return answer.getContentAsString(StandardCharsets.UTF_8);
    }

    private ObjectNode withReport(UUID secretary, SubmittedMilestone council) {
        ObjectNode data = client.filled(secretary, council.body()).put("anyOther", true);
        data.putArray("others")
                .addObject()
                .put("title", REPORT)
                .put("heard", true)
                .put("before", true)
                .put("presenter", "Ana Gómez")
                .put("minutes", 15);
        return data;
    }

    private List<String> titles(String session, UUID reader) {
        return JsonPath.read(client.ok(reader, get(session), null), "$.agenda[*].title");
    }

    private String minutes(String session, UUID reader) {
        String found = client.ok(reader, get("/api/minutes?session=" + client.id(session)), null);
        return client.ok(reader, get("/api/minutes/" + JsonPath.read(found, "$.items[0].id")), null);
    }

    private static String order(int... numbers) {
        StringBuilder points = new StringBuilder();
        for (int number : numbers) {
            points.append(points.isEmpty() ? "" : ",")
                    .append("{\"number\":")
                    .append(number)
                    .append('}');
        }
        return "{\"points\":[" + points + "]}";
    }
}
