package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** The story and the diagrams of the demonstration's Energía tell each reader what he or she may read, also for an earlier day. */
@DemoTest
@AtDepth(Depth.CI)
class StoryAndDiagramTest {

    private static final String SECOND_MILESTONE = "CallActivity_ApproveStrategy";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    JdbcClient jdbc;

    private ApiClient client;
    private String initiative;

    @BeforeEach
    void findEnergia() {
        client = new ApiClient(port, as);
        initiative = "/initiatives/"
                + jdbc.sql("SELECT id::text FROM initiative WHERE name LIKE 'Energía%' AND demo")
                        .query(String.class)
                        .single();
    }

    @Test
    void theStoryTellsTheMainEventsOldestFirst() {
        List<JsonNode> items = story("auditor", "");

        assertThat(items)
                .hasSizeBetween(24, 96)
                .extracting(it -> it.path("day").asString())
                .isSorted();
        assertThat(texts(items))
                .containsSubsequence(
                        "registró la iniciativa",
                        "presentó al consejo el hito 2",
                        "devolvió el hito 2 (Desarrollo estratégico). 1 voto a favor, 4 por devolver",
                        "por 2.ª vez",
                        "aprobó el hito 2",
                        "se lanzó oficialmente",
                        "aprobó el hito 4",
                        "entró en operación",
                        "aprobó el plan de",
                        "aprobó el informe de")
                .contains(
                        "rechazó el proyecto «Centro de innovación",
                        "Finalizó el proyecto «Compra conjunta",
                        "aprobó la revisión 1 de la estrategia",
                        "la operación recibió");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auditor", "director", "council1"})
    void everyLineLeadsToAPageThatItsReaderMayOpen(String reader) {
        assertThat(story(reader, "").stream()
                        .map(it -> it.path("url").asString())
                        .distinct())
                .isNotEmpty()
                .allSatisfy(url -> assertThat(page(reader, url)).as(url).contains("<h1"));
    }

    @Test
    void aCouncilReadsOnlyOfTheProjectsThatWereSubmittedToIt() {
        assertThat(texts(story("council1", "")))
                .contains("devolvió el hito 2", "rechazó el proyecto «Centro de innovación")
                .doesNotContain("Compra conjunta", "montadores»", "Motivo:");
    }

    @Test
    void theStoryAndTheDiagramOfAnEarlierDayEndThere() {
        String then = "?at="
                + story("auditor", "").stream()
                        .filter(it -> it.path("text").asString().contains("devolvió el hito 2"))
                        .map(it -> LocalDate.parse(it.path("day").asString()).minusDays(1))
                        .findFirst()
                        .orElseThrow();

        assertThat(texts(story("auditor", then)))
                .contains("presentó al consejo el hito 2")
                .doesNotContain("devolvió", "lanzó", "recibió");
        assertThat(page("auditor", step(SECOND_MILESTONE) + then))
                .contains("Abierta", "Ver la votación")
                .doesNotContain("Devuelto", "por devolver");
    }

    @Test
    void aDecisionShowsItsOutcomeAndRoundsAndLeadsToEachTally() {
        assertThat(page("council1", initiative + "/diagram"))
                .containsSubsequence(
                        "data-note=\"" + SECOND_MILESTONE,
                        "Aprobado",
                        "2 votaciones",
                        "data-note=\"CallActivity_Structuring");
        assertThat(page("council1", step(SECOND_MILESTONE)))
                .containsSubsequence(
                        "Aprobar hito 2 (1 de 2)",
                        "Devuelto",
                        "4 por devolver",
                        "/rounds/",
                        "Aprobar hito 2 (2 de 2)",
                        "Aprobado");
    }

    @Test
    void aPhaseThatRanAgainStillShowsTheStepsOfItsFirstRound() {
        Matcher phase = Pattern.compile("href=\"([^\"]+)\"\\s+data-opens=\"CallActivity_Strategy\"")
                .matcher(page("auditor", initiative + "/diagram"));

        assertThat(page("auditor", phase.results().findFirst().orElseThrow().group(1)))
                .contains("(2 de 2)", "data-note=\"UserTask_MapCluster\"", "data-note=\"UserTask_AnswerRemarks\"");
    }

    @Test
    void anAdvisersDiagramHasDatesButNoOutcomeTallyOrVote() {
        assertThat(page("advisor1", initiative + "/diagram"))
                .contains("data-note=\"" + SECOND_MILESTONE)
                .doesNotContain("Aprobado", "2 votaciones");
        assertThat(page("advisor1", step(SECOND_MILESTONE)))
                .contains("(1 de 2)")
                .doesNotContain("Devuelto", "por devolver", "/rounds/");
    }

    @Test
    void aYearsDiagramIsNamedAfterItsYearAndShowsItsDecisions() {
        Matcher years =
                Pattern.compile("href=\"([^\"]+)\">(Año \\d{4})<").matcher(page("auditor", initiative + "/diagram"));
        MatchResult first = years.results().reduce((newer, older) -> older).orElseThrow();

        assertThat(page("auditor", first.group(1)))
                .contains("<h2>" + first.group(2) + "</h2>")
                .containsSubsequence("data-note=\"CallActivity_ApprovePlan", "Aprobado", "1 votación");
    }

    @Test
    void anAuditorsHomeLeadsWithHerWork() {
        assertThat(page("auditor", "/"))
                .containsSubsequence(
                        "Última verificación",
                        "Etapa aprobada con advertencia",
                        "Hallazgos abiertos",
                        "Últimas decisiones de etapa",
                        "summary-title")
                .doesNotContain("No tiene pendientes");
        assertThat(page("auditor", "/gate-decisions?sort=-warnings"))
                .containsSubsequence("Banco de materiales", "Presencia conjunta");
    }

    private String step(String element) {
        String root = client.get("auditor", "/api" + initiative + "/processes")
                .must(200)
                .body()
                .path("id")
                .asString();
        return initiative + "/diagram/" + root + "/steps/" + element;
    }

    private List<JsonNode> story(String reader, String query) {
        return client.get(reader, "/api" + initiative + "/story" + query)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();
    }

    private static String texts(List<JsonNode> items) {
        return items.stream().map(it -> it.path("text").asString()).collect(Collectors.joining("\n"));
    }

    private String page(String reader, String path) {
        return client.page(as.session(reader), path);
    }
}
