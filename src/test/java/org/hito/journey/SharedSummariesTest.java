package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hito.testing.Answer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** Checks that a council finds nothing of a project beyond its shared summary and what was submitted to it. */
class SharedSummariesTest extends ProjectJourney {

    private static final String NAME = "Sello zafiro";
    private static final String DESCRIPTION = "Una marca para vender juntos";
    private static final String PAYEE = "Imprenta Ocre";
    private static final String BOTTLENECK = "Nadie conoce el producto";
    private static final String ONE_OTHER = "Hay un proyecto que usted no ve aquí";

    @Autowired
    Clock clock;

    @Test
    void theCouncilReadsTheSummaryAndNothingElse() throws IOException {
        String id = runningProject();
        String reference = project(id).path("reference").asString();

        share(id, true);

        assertThat(client.get("council1", "/api/projects/" + id + "/summary")
                        .must(200)
                        .body()
                        .propertyNames())
                .containsExactlyInAnyOrder(("id initiative name description kind stage status score scoreGate"
                                + " budget pledged applied toFinance")
                        .split(" "));
        assertThat(page("council1", "/projects/" + id + "/summary")).contains(NAME, DESCRIPTION);
        for (String path : lists()) {
            assertThat(read("council1", path))
                    .as(path)
                    .contains(NAME)
                    .doesNotContain(reference, PAYEE, BOTTLENECK, "7.654", "7654", ONE_OTHER);
        }
        assertThat(read("council1", "/projects?q=" + reference)).doesNotContain(NAME);
        for (String path : everythingElse(id)) {
            assertThat(read("council1", path)).as(path).doesNotContain(NAME, reference, PAYEE, BOTTLENECK);
        }
        client.get("council1", "/api/projects/" + id).must(404);
        client.post("council1", "/api/projects/" + id + "/sharing", Map.of("shared", false))
                .must(404);
        for (String person : List.of("advisor1", "admin")) {
            client.get(person, "/api/projects/" + id + "/summary").must(404);
            assertThat(read(person, "/projects?initiative=" + initiative)).doesNotContain(NAME, ONE_OTHER);
        }
        assertThat(client.get("firm", "/api/projects/" + id + "/summary").status())
                .isIn(403, 404);
        assertRecordsMatchAuditLog();
    }

    @Test
    void aWithdrawnSummaryIsGoneAtOnceAlsoFromThePast() throws IOException {
        String id = runningProject();
        share(id, true);
        Instant shared = clock.instant();
        String past = "/api/projects/" + id + "/summary?at=" + shared;
        client.get("council1", past).must(200);

        share(id, false);

        client.get("council1", past).must(404);
        client.get("council1", "/api/projects/" + id + "/summary").must(404);
        for (String path : lists()) {
            assertThat(read("council1", path)).as(path).doesNotContain(NAME);
        }
        assertThat(read("council1", tab() + "?at=" + shared)).doesNotContain(NAME);
        for (String path : List.of(tab(), tab() + "?view=table", "/projects?initiative=" + initiative)) {
            assertThat(page("council1", path)).contains(ONE_OTHER).doesNotContain("Sin proyectos", "no hay proyectos");
        }
        assertThat(page("council1", tab() + "?status=CLOSED")).contains(ONE_OTHER);
    }

    @Test
    void aSubmissionShowsNoLiveFiguresAndARecusedMemberGetsNoSummary() throws IOException {
        String id =
                propose(Map.of("name", of(NAME), "screeningCost", of(1_000), "executionEstimate", of(2_000_000_000L)));
        List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")
                .forEach(it -> next(id, it));
        share(id, false);
        assertThat(List.of("pledged", "applied", "toFinance", "score"))
                .noneMatch(it -> listed("council1").path(it).isNumber());
        client.post(
                        "council2",
                        "/api/rounds/" + player.newestRound(initiative) + "/recusals",
                        Map.of("grounds", "Soy parte"))
                .must(200);

        share(id, true);

        assertThat(listed("council1")).isEqualTo(listed("director"));
        assertThat(listed("council1").path("score")).isEqualTo(project(id).path("score"));
        client.get("council2", "/api/projects/" + id + "/summary").must(404);
        for (String path : lists()) {
            assertThat(read("council2", path)).as(path).doesNotContain(NAME);
        }
        assertThat(page("council2", tab())).contains(ONE_OTHER);
    }

    private String runningProject() {
        String id = propose(Map.of(
                "name",
                of(NAME),
                "summary",
                of(DESCRIPTION),
                "bottleneck",
                of(BOTTLENECK),
                "screeningCost",
                of(20_000)));
        next(id, "decide-gate");
        spendOfProject(id, 7_654, PAYEE).must(201);
        return id;
    }

    private List<String> lists() {
        String all = "/projects?initiative=" + initiative;
        return List.of(
                all,
                all + "&view=board",
                all + "&export=xlsx",
                tab(),
                tab() + "?view=table&sort=-gate-score",
                "/api/initiatives/" + initiative + "/project-summaries");
    }

    private List<String> everythingElse(String id) {
        String home = "/initiatives/" + initiative;
        return List.of(
                "/",
                home,
                home + "/history",
                "/api" + home + "/history?limit=200",
                "/api/projects?initiative=" + initiative,
                "/api/projects/" + id + "/documents",
                "/api/projects/" + id + "/history",
                "/api/gate-decisions?project=" + id,
                "/api/search?q=zafiro",
                "/api/events?initiative=" + initiative,
                "/api/tables/projects");
    }

    private String tab() {
        return "/initiatives/" + initiative + "/projects";
    }

    private String read(String person, String path) throws IOException {
        if (path.startsWith("/api")) {
            ApiClient.Answer answer = client.get(person, path);
            assertThat(answer.status()).as(path).isIn(200, 403, 404);
            return answer.raw().body();
        }
        return DownloadedText.of(
                Answer.bytes(pages, 200, MockMvcRequestBuilders.get(path).with(as.visitor(person))));
    }

    private JsonNode listed(String person) {
        return client.get(person, "/api/projects?initiative=" + initiative)
                .must(200)
                .body()
                .at("/items/0");
    }

    private void share(String id, boolean shared) {
        client.post("director", "/api/projects/" + id + "/sharing", Map.of("shared", shared))
                .must(200);
    }
}
