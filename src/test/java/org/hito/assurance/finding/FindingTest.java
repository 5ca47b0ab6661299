package org.hito.assurance.finding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Tests a finding from the auditor to its owner and back until it is closed, and that no other user sees it. */
@HitoTest
@ExtendWith(SendsTwice.class)
class FindingTest {

    private static final String WRITTEN = """
            {"data":{"title":"Falta un recibo","words":"El gasto de marzo no tiene recibo","owner":"%s","due":"2199-03-01","entry":%s}}
            """;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    Community community;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void findingAlternatesBetweenOwnerAndAuditorUntilItIsClosed() {
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID owner = community.person("owner", null);
        String written = send(201, auditor, post("/api/findings"), WRITTEN.formatted(owner, "\"system/1\""));
        String path = "/api/findings/" + JsonPath.read(written, "$.id");

        String led = "href=\"" + path.replace("/api", "") + "\"";
        assertThat(firstTask(owner))
                .as("its task leads to the finding")
                .contains(led)
                .doesNotContain("/audit/streams/");
        complete(owner, "answer-finding", "{\"data\":{\"answer\":\"Se perdió\"}}");
        assertThat(firstTask(auditor))
                .as("whoever checks the answer is led to the entry too")
                .contains(led, "href=\"/audit/streams/system/1\"")
                .as("and told what each answer leads to")
                .contains("¿Queda resuelto? Sí:", "Hallazgo cerrado", "¿Queda resuelto? No:");
        assertThat(JsonPath.<String>read(send(200, owner, get(path), ""), "$.status"))
                .isEqualTo("ANSWERED");
        String page = path.replace("/api", "");
        String task = "/tasks/" + JsonPath.read(send(200, auditor, get("/api/tasks"), ""), "$.items[0].id");
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(auditor))))
                .as("who closes it is led there")
                .contains(task);
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(owner))))
                .doesNotContain(task)
                .as("the owner sees which entry it is about")
                .contains("Registro 1 de");
        assertThat(Answer.of(mvc, 200, get("/audit/streams/system/1").with(as.visitor(auditor))))
                .as("the entry tells of it")
                .contains(page);
        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"RETURN\",\"grounds\":\"Pida una copia\"}}");
        assertThat(form(owner)).contains("Pida una copia");
        complete(owner, "answer-finding", "{\"data\":{\"answer\":\"Aquí está la copia\"}}");
        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"CLOSE\",\"grounds\":\"Está completo\"}}");

        assertThat(JsonPath.<String>read(send(200, auditor, get(path), ""), "$.status"))
                .isEqualTo("CLOSED");
        send(404, community.person("stranger", null), get(path), "");
        String told = send(200, auditor, get("/api/audit?kind=finding&person=auditor-" + auditor), "");
        assertThat(told).contains("finding.written", "finding.returned", "finding.closed");
        int last = JsonPath.read(told, "$.items[0].seq");
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(auditor))))
                .as("an auditor is led to its entries")
                .contains("/audit/streams/system/" + last + "\"", "Registro " + last + " de");
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(owner))))
                .doesNotContain("/audit/streams/system/" + last);
        assertThat(Answer.of(mvc, 200, get("/audit/streams/system/" + last).with(as.visitor(auditor))))
                .as("its entry names it as its page does, and folds none of it")
                .containsPattern("(?s)<th[^>]*>Título</th>.*<th[^>]*>Motivo</th>.*Está completo.*Datos técnicos")
                .doesNotContain(">Palabras<", ">Texto<");
    }

    @Test
    void onlyAuditorsCreateFindingsAndTheCitedEntryMustExist() {
        UUID owner = community.person("owner", null);
        send(403, owner, post("/api/findings"), WRITTEN.formatted(owner, "null"));
        String refused = send(
                422,
                community.person("auditor", "AUDITOR"),
                post("/api/findings"),
                WRITTEN.formatted(owner, "\"system/999999999\""));
        assertThat(JsonPath.<String>read(refused, "$.errors[0].field")).isEqualTo("entry");
    }

    /** A person whose account is closed can no longer answer. */
    @Test
    void findingOfADisabledOwnerCanBeReassigned() {
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID admin = community.person("admin", "ADMINISTRATOR");
        UUID owner = community.person("owner", null);
        UUID next = community.person("next", null);
        String id = JsonPath.read(send(201, auditor, post("/api/findings"), WRITTEN.formatted(owner, "null")), "$.id");
        String page = "/findings/" + id;
        String handOn = "{\"owner\":\"%s\",\"due\":\"2199-04-01\"}";
        assertThat(visit(auditor, get("/"))).doesNotContain("ya no puede ingresar");
        assertThat(visit(admin, get("/people/" + owner)))
                .as("whoever closes the account is told what waits")
                .contains("Responder al hallazgo", "Antes de desactivar su acceso");
        assertThat(visit(admin, get("/people/" + owner + "/erasure?whole=true")))
                .contains("Responder al hallazgo");

        send(200, admin, patch("/api/people/" + owner), "{\"enabled\":false}");
        assertThat(visit(admin, get("/people/" + owner))).contains("Defina quién asume sus pendientes");
        assertThat(JsonPath.<String>read(send(200, admin, get("/api/people/" + owner + "/waiting"), ""), "$[0].name"))
                .isEqualTo("Responder al hallazgo");
        assertThat(visit(auditor, get("/"))).contains(page + "\"", "quien debía responder ya no puede ingresar");
        assertThat(visit(auditor, get(page))).contains("ya no puede ingresar", "/owner\"");

        send(404, next, post("/api" + page + "/owner"), handOn.formatted(next));
        send(422, auditor, post("/api" + page + "/owner"), handOn.formatted(owner));
        send(422, auditor, post("/api" + page + "/owner"), handOn.formatted(auditor));
        String given = send(200, auditor, post("/api" + page + "/owner"), handOn.formatted(next));
        assertThat(JsonPath.<String>read(given, "$.owner")).isEqualTo(next.toString());
        assertThat(JsonPath.<String>read(given, "$.due")).isEqualTo("2199-04-01");
        assertThat(visit(auditor, get("/"))).doesNotContain("ya no puede ingresar");
        assertThat(visit(next, get("/findings"))).contains(page + "\"");
        complete(next, "answer-finding", "{\"data\":{\"answer\":\"Aquí está\"}}");
        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"CLOSE\",\"grounds\":\"Está completo\"}}");
        send(409, auditor, post("/api" + page + "/owner"), handOn.formatted(admin));
        assertThat(visit(auditor, get("/audit/search?words=" + next))).contains("para que responda a más tardar el");
    }

    /** The owner can also be changed on the page while the current owner is still able to answer. */
    @Test
    void anAuditorChangesTheOwnerWhileAnAnswerIsAwaited() throws Exception {
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID owner = community.person("owner", null);
        UUID next = community.person("next", null);
        String id = JsonPath.read(send(201, auditor, post("/api/findings"), WRITTEN.formatted(owner, "null")), "$.id");
        mvc.perform(post("/findings/" + id + "/owner")
                .with(as.visitor(auditor))
                .param("owner", next.toString())
                .param("due", calendar.today().plusYears(1).toString()));
        assertThat(firstTask(next)).contains("/findings/" + id);
        assertThat(JsonPath.<Integer>read(send(200, owner, get("/api/tasks"), ""), "$.items.length()"))
                .isZero();
        assertThat(send(404, owner, get("/api/findings/" + id), ""))
                .as("whoever had it knows that there is one")
                .contains("a otra persona");
        assertThat(visit(owner, get("/"))).contains("reasignó el hallazgo «Falta un recibo»", "next");
        assertThat(send(200, auditor, get("/api/audit/search?kind=access&person=owner-" + owner), ""))
                .as("and was refused nothing")
                .doesNotContain("access.refused");
    }

    /** A new owner would have nothing to do, and the person who answered would lose access to the finding. */
    @Test
    void answeredFindingCannotBeReassignedUntilItIsReturned() {
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID owner = community.person("owner", null);
        UUID next = community.person("next", null);
        String id = JsonPath.read(send(201, auditor, post("/api/findings"), WRITTEN.formatted(owner, "null")), "$.id");
        String path = "/api/findings/" + id;
        String page = "/findings/" + id;
        String handOn = "{\"owner\":\"%s\"}".formatted(next);
        assertThat(visit(auditor, get(page))).contains(page + "/owner\"").doesNotContain("Respondió ");
        complete(owner, "answer-finding", "{\"data\":{\"answer\":\"Aquí está\"}}");

        assertThat(send(409, auditor, post(path + "/owner"), handOn)).contains("tiene una respuesta");
        assertThat(visit(auditor, get(page))).contains("Respondió ").doesNotContain(page + "/owner\"");
        assertThat(visit(owner, get(page))).contains("Aquí está");

        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"RETURN\",\"grounds\":\"Falta la fecha\"}}");
        assertThat(visit(auditor, get(page))).contains(page + "/owner\"").doesNotContain("Respondió ");
        send(200, auditor, post(path + "/owner"), handOn);
        assertThat(visit(owner, get("/"))).contains("reasignó el hallazgo", page + "\"");
        assertThat(visit(owner, get(page)))
                .as("what was answered stays readable")
                .contains("Aquí está");
        assertThat(visit(owner, get("/findings"))).contains(page + "\"");
        complete(next, "answer-finding", "{\"data\":{\"answer\":\"Es de marzo\"}}");
        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"CLOSE\",\"grounds\":\"Está completo\"}}");
        assertThat(visit(auditor, get(page))).contains("Respondió next el ");
        assertThat(visit(next, get("/findings"))).contains("Respondió next el ");
    }

    /** The review of an answer does not wait for an auditor who has left. */
    @Test
    void anotherAuditorReviewsTheAnswerIfTheAuthorIsDisabled() {
        UUID writer = community.person("writer", "AUDITOR");
        UUID auditor = community.person("auditor", "AUDITOR");
        UUID admin = community.person("admin", "ADMINISTRATOR");
        UUID owner = community.person("owner", null);
        String path = "/api/findings/"
                + JsonPath.read(send(201, writer, post("/api/findings"), WRITTEN.formatted(owner, "null")), "$.id");
        send(409, auditor, post(path + "/review"), "");
        complete(owner, "answer-finding", "{\"data\":{\"answer\":\"Aquí está\"}}");
        send(409, auditor, post(path + "/review"), "");

        send(200, admin, patch("/api/people/" + writer), "{\"enabled\":false}");
        assertThat(visit(auditor, get("/"))).contains("quien lo registró ya no puede revisar la respuesta");
        assertThat(visit(auditor, get(path.replace("/api", "")))).contains("/review\"");
        send(200, auditor, post(path + "/review"), "");
        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"RETURN\",\"grounds\":\"Falta la fecha\"}}");
        complete(owner, "answer-finding", "{\"data\":{\"answer\":\"Es de marzo\"}}");
        complete(auditor, "judge-answer", "{\"data\":{\"decision\":\"CLOSE\",\"grounds\":\"Está completo\"}}");
    }

    /** Returning to an entry resumes the draft for that entry, never the draft for another one. */
    @Test
    void eachEntryHasADraftOfItsOwn() throws Exception {
        UUID auditor = community.person("auditor", "AUDITOR");
        String first = "/findings/new?entry=system/1";
        String second = "/findings/new?entry=system/2";
        assertThat(visit(auditor, get(first))).contains("value=\"system/1\"");
        assertThat(mvc.perform(typed(post("/findings/new"), auditor, first, "Del primero")
                                .param("_action", "draft"))
                        .andReturn()
                        .getResponse()
                        .getRedirectedUrl())
                .isEqualTo(first);

        assertThat(visit(auditor, get(second))).contains("value=\"system/2\"").doesNotContain("Del primero");
        Answer.of(mvc, 204, typed(post("/forms/write-finding/draft"), auditor, second, "Del segundo"));
        assertThat(visit(auditor, get(first)))
                .contains("value=\"system/1\"", "Del primero")
                .doesNotContain("Del segundo");
        assertThat(visit(auditor, get(second)))
                .contains("value=\"system/2\"", "Del segundo")
                .doesNotContain("Del primero");
        assertThat(visit(auditor, get("/findings/new"))).doesNotContain("Del primero", "Del segundo");

        mvc.perform(typed(post("/findings/new"), auditor, second, "Del segundo")
                .param("words", "Falta")
                .param("owner", community.person("owner", null).toString())
                .param("due", calendar.today().plusYears(1).toString())
                .param("_action", "complete"));
        assertThat(visit(auditor, get("/findings"))).contains("Del segundo");
        assertThat(visit(auditor, get(second))).as("the draft goes with it").doesNotContain("Del segundo");
        assertThat(visit(auditor, get(first))).contains("Del primero");
    }

    /** Fills in the request as the form opened at that page would send it. */
    private MockHttpServletRequestBuilder typed(
            MockHttpServletRequestBuilder request, UUID person, String page, String title) {
        String topic = visit(person, get(page)).replaceFirst("(?s).*name=\"_topic\" value=\"([^\"]*)\".*", "$1");
        String query = page.replaceFirst(".*\\?", "");
        return request.with(as.visitor(person))
                .param("_topic", topic)
                .param("_opened", query)
                .param("entry", query.replace("entry=", ""))
                .param("title", title);
    }

    private String visit(UUID person, MockHttpServletRequestBuilder page) {
        return Answer.of(mvc, 200, page.with(as.visitor(person)));
    }

    private void complete(UUID person, String definition, String data) {
        String tasks = send(200, person, get("/api/tasks"), "");
        assertThat(JsonPath.<String>read(tasks, "$.items[0].definition")).isEqualTo(definition);
        send(200, person, post("/api/tasks/" + JsonPath.read(tasks, "$.items[0].id") + "/complete"), data);
    }

    private String firstTask(UUID person) {
        return visit(person, get("/tasks/" + JsonPath.read(send(200, person, get("/api/tasks"), ""), "$.items[0].id")));
    }

    private String form(UUID person) {
        String tasks = send(200, person, get("/api/tasks"), "");
        return send(200, person, get("/api/tasks/" + JsonPath.read(tasks, "$.items[0].id") + "/form"), "");
    }

    private String send(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        try {
            MockHttpServletResponse answer = mvc.perform(request.with(as.person(person))
                            .contentType(MediaType.APPLICATION_JSON)
                            .content(body))
                    .andReturn()
                    .getResponse();
            String content = answer.getContentAsString(StandardCharsets.UTF_8);
            assertThat(answer.getStatus()).as(content).isEqualTo(status);
            return content;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
