package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.testing.Pdfs;
import org.hito.testing.SendsTwice;
import org.hito.workflow.teamwork.AddComment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** Tests a team's to-dos, comments and saved views through the pages and the REST API. */
@ExtendWith(SendsTwice.class)
class TeamworkTest extends ProjectJourney {

    @Autowired
    MockMvc mvc;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void aTodoIsPendingForItsAssigneeUntilItIsDone() {
        String todo = assign("Llamar a la Alcaldía");
        assertThat(pending("professional")).containsExactly(todo);
        assertThat(pending("director")).isEmpty();
        assertThat(notified(todo)).containsExactly("professional");
        assertThat(page("professional", todo)).contains(todo + "/complete");
        assertThat(page("director", "/initiatives/" + initiative + "/todos")).contains(todo);

        client.sendJson("secretary", "POST", "/api" + todo + "/complete").must(403);
        client.sendJson("auditor", "POST", "/api" + todo + "/complete").must(403);
        client.sendJson("professional", "POST", "/api" + todo + "/complete").must(200);
        client.sendJson("professional", "POST", "/api" + todo + "/complete").must(409);
        assertThat(pending("professional")).isEmpty();
        assertThat(notified(todo)).containsExactly("director");

        client.sendJson("director", "POST", "/api" + todo + "/reopen").must(200);
        client.post("director", "/api" + todo + "/edit", form("Escribir", "secretary", today()))
                .must(200);
        assertThat(pending("secretary")).containsExactly(todo);
        assertThat(notified(todo)).containsExactly("secretary");
    }

    @Test
    void aTodoNeedsATitleATeamMemberAndADateThatHasNotPassed() {
        JsonNode problem = client.post("director", todos(), form(" ", "council1", "2020-01-01"))
                .must(422)
                .body();
        assertThat(problem.findValuesAsString("field")).containsExactlyInAnyOrder("title", "assignee", "due");
    }

    @Test
    void onlyTheTeamAndAuditorsReadTodosAndComments() {
        String secret = "reservado" + initiative.substring(0, 8);
        String todo = assign(secret);
        comment("director", todo, secret).must(201);

        for (String path : List.of(
                "/api" + todo,
                "/api/comments" + todo,
                todos(),
                "/api/initiatives/" + initiative + "/comments",
                "/api/initiatives/" + initiative + "/history",
                "/api/calendar?from=" + today() + "&to=" + today())) {
            assertThat(client.get("auditor", path).must(200).raw().body())
                    .as(path)
                    .contains(secret);
            assertThat(client.get("council1", path).raw().body()).as(path).doesNotContain(secret);
        }
        assertThat(found("secretary", secret)).containsExactlyInAnyOrder(todo, "/comments" + todo);
        assertThat(found("council1", secret)).isEmpty();
        comment("council1", todo, "Hola").must(404);
        comment("auditor", todo, "Hola").must(403);
    }

    @Test
    void aMentionNotifiesOnlyColleagues() {
        String task = "/tasks/"
                + player.tasks("director", initiative).get(0).path("id").asString();
        client.get("secretary", "/api/comments" + task).must(404);

        comment("director", task, "<b>Ojo</b> @Secretary. @council1 @director @professionals a@professional")
                .must(201);

        assertThat(notified("/comments" + task)).containsExactly("secretary");
        assertThat(page("director", task)).contains("&lt;b&gt;Ojo");
        assertThat(page("secretary", "/comments" + task))
                .contains("&lt;b&gt;Ojo")
                .doesNotContain("href=\"" + task);
        client.post("director", "/api/comments" + task, Map.of("text", "Hola", "mentions", List.of("council1")))
                .must(422);
    }

    @Test
    void projectsAndActionsShowTheirComments() {
        String project = "/projects/" + propose(Map.of());
        JsonNode action = client.get("director", "/api/inbox?type=ACTION")
                .body()
                .path("items")
                .get(0);
        comment("professional", project, "Falta la cotización").must(201);
        comment("director", "/actions/" + action.path("id").asString(), "Falta el salón")
                .must(201);

        assertThat(page("director", project)).contains("Falta la cotización");
        assertThat(page("director", action.path("url").asString())).contains("Falta el salón");
    }

    @Test
    void aRejectedCommentKeepsItsText() throws Exception {
        String text = "x".repeat(AddComment.MAX_LENGTH + 1);
        var response = mvc.perform(MockMvcRequestBuilders.post("/comments" + assign("Revisar"))
                        .param("text", text)
                        .param("mentions", "secretary")
                        .with(as.visitor("director")))
                .andReturn()
                .getResponse();
        assertThat(response.getStatus()).isEqualTo(422);
        assertThat(response.getContentAsString()).contains(text, "checked");
    }

    @Test
    void aCommentIsWrittenOnTheRecordsPageAndOnlyTheTeamAndAuditorsOpenItsFile() throws Exception {
        String todo = assign("Cotizar");
        String secretary = as.view("secretary").displayName();
        assertThat(page("director", todo)).contains("action=\"/comments" + todo, "value=\"" + todo + "\"", secretary);

        var response = attach(todo, "Para @" + secretary, "cotizacion-tarima.pdf");

        assertThat(response.getRedirectedUrl()).isEqualTo(todo + "#team-comments");
        assertThat(notified("/comments" + todo)).containsExactly("secretary");
        assertThat(page("auditor", todo)).contains("cotizacion-tarima.pdf").doesNotContain("comment-form");
        String file = "/api/documents/"
                + client.get("director", "/api/comments" + todo)
                        .body()
                        .at("/items/0/files/0")
                        .asString();
        client.get("secretary", file).must(200);
        client.get("auditor", file).must(200);
        client.get("council1", file).must(404);
        assertThat(found("secretary", "cotizacion-tarima")).isNotEmpty();
        assertThat(found("council1", "cotizacion-tarima")).isEmpty();
        assertThat(client.get("council1", "/api/initiatives/" + initiative + "/history")
                        .must(200)
                        .raw()
                        .body())
                .doesNotContain("cotizacion-tarima");
    }

    @Test
    void aRejectedFileKeepsTheTextAndARejectedTextKeepsTheFile() throws Exception {
        String todo = assign("Cotizar");

        assertThat(attach(todo, "Va la oferta", "oferta.exe").getContentAsString())
                .contains("Va la oferta", "#comment-files");
        assertThat(attach(todo, " ", "oferta.pdf").getContentAsString()).contains("oferta.pdf", "name=\"files\"");
        client.post("director", "/api/comments" + todo, Map.of("text", "Hola", "files", List.of(initiative)))
                .must(422);
        assertThat(client.get("director", "/api/comments" + todo).body().path("items"))
                .isEmpty();
    }

    @Test
    void aRepeatingTodoHasOneSuccessorUntilItIsStopped() {
        int year = LocalDate.parse(today()).getYear() + 1;
        String first = assign("Boletín");
        repeat(first, year + "-03-31", "MONTHLY");
        // A client that does not know the field leaves the recurrence unchanged.
        client.post("director", "/api" + first + "/edit", form("Boletín mensual", "professional", year + "-03-31"))
                .must(200);

        for (String step : List.of("/complete", "/reopen", "/complete")) {
            client.sendJson("professional", "POST", "/api" + first + step).must(200);
        }
        String second = onlyOpenTodo(year + "-04-30");
        assertThat(page("professional", second)).contains("Cada mes");
        client.sendJson("professional", "POST", "/api" + second + "/complete").must(200);
        String third = onlyOpenTodo(year + "-05-31");
        repeat(third, year + "-05-31", "NEVER");
        client.sendJson("professional", "POST", "/api" + third + "/complete").must(200);

        assertThat(client.get("director", todos()).body().path("items")).isEmpty();
    }

    @Test
    void aSavedViewIsPersonalAndIsReplacedByName() {
        String person = "views" + initiative.substring(0, 8);
        client.post(person, "/api/inbox/views", Map.of("name", "Cobros", "type", "PLEDGE"))
                .must(201);
        String id = client.post(person, "/api/inbox/views", Map.of("name", "cobros", "type", "PAYMENT", "due", "WEEK"))
                .must(201)
                .body()
                .path("id")
                .asString();
        client.post(person, "/api/inbox/views", Map.of("name", "Otra", "type", "a&b"))
                .must(400);

        assertThat(client.get(person, "/api/inbox/views").body().findValuesAsString("query"))
                .containsExactly("type=PAYMENT&due=WEEK");
        assertThat(page(person, "/inbox")).contains("/inbox?type=PAYMENT&amp;due=WEEK");
        client.sendJson("director", "DELETE", "/api/inbox/views/" + id).must(404);
        client.sendJson(person, "DELETE", "/api/inbox/views/" + id).must(204);
        assertThat(client.get(person, "/api/inbox/views").body().path("items")).isEmpty();
    }

    private MockHttpServletResponse attach(String subject, String text, String fileName) throws Exception {
        return mvc.perform(MockMvcRequestBuilders.multipart("/comments" + subject)
                        .file(new MockMultipartFile("attachment", fileName, null, Pdfs.blank()))
                        .param("text", text)
                        .param("back", subject)
                        .with(as.visitor("director")))
                .andReturn()
                .getResponse();
    }

    private void repeat(String todo, String due, String repeats) {
        UUID assignee = as.view("professional").id();
        Map<String, Object> data = Map.of("title", "Boletín", "assignee", assignee, "due", due, "repeats", repeats);
        client.post("director", "/api" + todo + "/edit", Map.of("data", data)).must(200);
    }

    private String onlyOpenTodo(String due) {
        JsonNode open = client.get("director", todos()).body().path("items");
        assertThat(open.findValuesAsString("due")).containsExactly(due);
        return "/todos/" + open.get(0).path("id").asString();
    }

    private String todos() {
        return "/api/initiatives/" + initiative + "/todos";
    }

    private Map<String, Object> form(String title, String assignee, String due) {
        return Map.of(
                "data", Map.of("title", title, "assignee", as.view(assignee).id(), "due", due));
    }

    private String assign(String title) {
        return "/todos/"
                + client.post("director", todos(), form(title, "professional", today()))
                        .must(201)
                        .body()
                        .path("id")
                        .asString();
    }

    private ApiClient.Answer comment(String person, String subject, String text) {
        return client.post(person, "/api/comments" + subject, Map.of("text", text));
    }

    private List<String> pending(String person) {
        return client.get(person, "/api/inbox?type=TODO&initiative=" + initiative)
                .must(200)
                .body()
                .findValuesAsString("url");
    }

    private List<String> found(String person, String word) {
        return client.get(person, "/api/search?q=" + word)
                .must(200)
                .body()
                .path("results")
                .findValuesAsString("url");
    }

    private List<String> notified(String path) {
        return jdbc.queryForList(
                "SELECT p.username FROM inbox_notice n JOIN person p ON n.key = 'person@' || p.id WHERE n.args::jsonb ->> 'path' = ?",
                String.class,
                path);
    }
}
