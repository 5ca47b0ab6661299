package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.progress.StepsClient;
import org.hito.creation.revision.RevisionClient;
import org.hito.finance.MoneyFixture;
import org.hito.finance.contribution.Contributions;
import org.hito.initiative.Phase;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.answer.FormEntries;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A carried row follows its source until its step is completed, on pages and in the API. */
@HitoTest
class FollowedSourcesTest {

    private static final String PLAN = "plan-actions";
    private static final String PRIORITIES = "prioritise-activities";
    private static final String SCHEDULE = "schedule-activities";
    private static final String RESOURCES = "secure-resources";
    private static final String MARKETS = "identify-markets";
    private static final String NARRATIVE = "write-narrative";

    @Autowired
    ApplicationContext context;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    FormEntries entries;

    @Autowired
    Contributions contributions;

    private MoneyFixture money;
    private Stage stage;
    private StepsClient steps;

    @BeforeEach
    void register() {
        money = new MoneyFixture(context);
        stage = money.stage;
        steps = new StepsClient(money.api, stage);
    }

    @Test
    void aPriorityThatWasSetDuringTheVoteFollowsTheReturnedPlan() {
        work(PLAN, data -> {
            copyRow(data, "actions").put("action", "Feria de Seattle").put("axis", "BUSINESS_DEVELOPMENT");
            copyRow(data, "actions").put("action", "Comprar tostadora").put("axis", "INNOVATION");
            data.withArray("actions").remove(0);
        });
        creation.completeAllSteps(stage);
        ahead(PRIORITIES).type("priorities[0].priority", "LOW").press("draft");

        returnAndReopen(PLAN);
        work(PLAN, data -> {
            ((ObjectNode) data.at("/actions/0")).put("axis", "INTERNATIONALISATION");
            data.withArray("actions").remove(1);
        });
        FormTab priorities = task(PRIORITIES);

        assertThat(priorities.text("source-notices")).contains("«Comprar tostadora» salió de");
        assertThat(priorities.value("priorities[0].priority")).isEqualTo("LOW");
        assertThat(priorities.answer().press("complete")).isEqualTo(302);
        reach("plan-year");
        JsonNode actions = apiData("plan-year").path("actions");
        assertThat(actions.findValuesAsString("name")).containsExactly("Feria de Seattle");
        assertThat(actions.findValuesAsString("axis")).containsExactly("INTERNATIONALISATION");
    }

    @Test
    void aLaterDraftOffersNoRowThatThePlanLostAndNamesTheStepThatDroppedOne() {
        work(PLAN, data -> {
            Stream.of("Feria", "Tostadora", "Mesa")
                    .forEach(it -> copyRow(data, "actions").put("action", it));
            data.withArray("actions").remove(0);
        });
        creation.completeAllSteps(stage);
        ahead(PRIORITIES).type("priorities[0].priority", "LOW").press("draft");
        ahead(SCHEDULE).type("activities[0].unit", "ferias").press("draft");
        returnAndReopen(PLAN);
        work(PLAN, data -> data.withArray("actions").remove(1));
        creation.completeAllSteps(stage);

        FormTab schedule = ahead(SCHEDULE);
        assertThat(schedule.text("source-notices")).contains("«Tostadora» salió de");
        assertThat(schedule.has("_carry.activities")).isFalse();

        work(PRIORITIES, data -> data.withArray("priorities").remove(1));
        assertThat(task(SCHEDULE).text("source-notices"))
                .contains("«Mesa» salió de «Actividades», porque ya no figura en «Priorizar las actividades»");
    }

    @Test
    void aWithdrawnPledgeLeavesTheDraftAndIsNotPledgedAgain() {
        pledge("Arranque", "Misión");
        reach("assess-institutions");
        FormTab draft = ahead(RESOURCES);
        draft.type(cell(draft, "Arranque", "status"), "SIGNED").press("draft");

        withdraw("Misión");

        assertThat(steps.data(RESOURCES).path("cash").findValuesAsString("purpose"))
                .containsExactly("Arranque");
        assertThat(task(RESOURCES).answer().press("complete")).isEqualTo(302);
        assertThat(stored(RESOURCES).path("cash").findValuesAsString("purpose")).containsExactly("Arranque");
    }

    @Test
    void aPageThatStayedOpenShowsWhatChangedAndAsksAboutTheRowThatWasEdited() {
        pledge("Arranque", "Misión", "Feria");
        FormTab open = task(RESOURCES);
        open.type(cell(open, "Misión", "status"), "SIGNED");
        withdraw("Misión");
        withdraw("Feria");

        assertThat(open.press("complete")).isEqualTo(409);
        assertThat(open.text("draft-review")).contains("se retiró o se anuló", "filas que quitó un paso anterior");
        assertThat(open.answer().press("complete")).isEqualTo(409);

        assertThat(open.type(open.choices("OTHER").get(0), "OTHER").press("draft"))
                .isEqualTo(302);
        assertThat(open.answer().press("complete")).isEqualTo(302);
        assertThat(stored(RESOURCES).path("cash").findValuesAsString("purpose")).containsExactly("Arranque");
    }

    @Test
    void aReaderOfTheDraftSeesWhichRowsAwaitAChoice() {
        pledge("Arranque");
        task(RESOURCES).type("cash[0].status", "SIGNED").autosave();
        withdraw("Arranque");
        money.post(200, "/api" + steps.home() + "/hold", Map.of("grounds", MoneyFixture.GROUNDS));

        FormTab reader = ahead(RESOURCES);

        assertThat(reader.text("undecided")).contains("aún debe elegir", "se retiró o se anuló");
    }

    @Test
    void aRowThatIsKeptIsSubmitted() {
        pledge("Arranque");
        task(RESOURCES).type("cash[0].status", "SIGNED").autosave();
        withdraw("Arranque");

        FormTab tab = task(RESOURCES);

        assertThat(tab.type(tab.choices("CURRENT").get(0), "CURRENT").answer().press("complete"))
                .isEqualTo(302);
        assertThat(stored(RESOURCES).path("cash").findValuesAsString("purpose")).containsExactly("Arranque");
    }

    @Test
    void eachRowThatItsSourceLostHasItsOwnChoice() {
        pledge("Arranque", "Misión");
        task(RESOURCES)
                .type("cash[0].status", "SIGNED")
                .type("cash[1].status", "SIGNED")
                .autosave();
        withdraw("Arranque");
        withdraw("Misión");
        FormTab tab = task(RESOURCES);
        String first = tab.value("cash[0].purpose");

        tab.type(tab.choices("CURRENT").get(0), "CURRENT")
                .type(tab.choices("OTHER").get(1), "OTHER");
        tab.press("draft");

        assertThat(apiData(RESOURCES).path("cash").findValuesAsString("purpose"))
                .containsExactly(first);
    }

    @Test
    void theApiAsksBeforeItSubmitsARowThatItsSourceLost() {
        pledge("Arranque");
        FormTab tab = task(RESOURCES);
        tab.type("cash[0].status", "SIGNED").answer().press("draft");
        Map<String, Object> body = Map.of("data", apiData(RESOURCES));
        String api = "/api" + path(RESOURCES);
        withdraw("Arranque");

        JsonNode refused = money.post(409, api + "/complete", body);

        assertThat(refused.path("codes").toString()).isEqualTo("[\"SOURCE_ROW_REMOVED\"]");
        assertThat(money.api.status(stage.director(), "POST " + api + "/complete?confirm=SOURCE_ROW_REMOVED", body))
                .isBetween(200, 204);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theApiAsksBeforeItRevivesAPledgeThatNoDraftHolds(boolean sendsId) {
        pledge("Arranque");
        reach(RESOURCES);
        String api = "/api" + path(RESOURCES);
        JsonNode form = money.get(api + "/form");
        ObjectNode data = (ObjectNode) form.path("data");
        ObjectNode row =
                ((ObjectNode) data.at("/cash/0")).put("source", "PRIVATE").put("status", "SIGNED");
        data.put("yearlyBudget", 100_000_000).put("yearsCovered", 2);
        if (sendsId) {
            row.set("_id", form.at("/rowIds/cash/0"));
        }
        Map<String, Object> body = Map.of("data", data);
        withdraw("Arranque");

        JsonNode refused = money.post(409, api + "/complete", body);

        assertThat(refused.path("codes")).hasToString("[\"SOURCE_ROW_REMOVED\"]");
        assertThat(refused.toString()).contains("Compromisos de dinero de la fase I");
        money.post(200, api + "/complete?confirm=SOURCE_ROW_REMOVED", body);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCarriedRowThatAProgramRenamesInADraftKeepsTheIdOfItsSource(boolean inTask) {
        reach(PRIORITIES);
        String task = "/api" + path(PRIORITIES);
        JsonNode form = money.get(task + "/form");
        JsonNode id = form.at("/rowIds/priorities/0");
        ((ObjectNode) form.at("/data/priorities/0"))
                .put("activity", "Feria de Seattle")
                .set("_id", id);

        if (inTask) {
            money.api.status(stage.director(), "PUT " + task + "/draft", Map.of("data", form.path("data")));
        } else {
            steps.draft(PRIORITIES, (ObjectNode) form.path("data"));
        }

        JsonNode saved = money.get(task + "/form");
        assertThat(saved.at("/data/priorities/0/activity").asString()).isEqualTo("Feria de Seattle");
        assertThat(saved.at("/rowIds/priorities/0")).isEqualTo(id);
    }

    @Test
    void aReworkedStepFollowsTheReworkOfItsSource() {
        work(MARKETS, data -> ((ObjectNode) data.at("/markets/0")).put("market", "Corea"));
        FormTab narrative = task(NARRATIVE);
        narrative
                .type("_carry.segments", narrative.option("_carry.segments", "Corea"))
                .press("carry:segments");
        narrative.type("segments[0].source", "Visita propia");
        assertThat(narrative.answer().press("complete")).isEqualTo(302);
        creation.completeAllSteps(stage);
        returnAndReopen(MARKETS, NARRATIVE);

        FormTab markets = task(MARKETS).type("markets[0].market", "Japón").type("markets[0].source", "Aduana");
        assertThat(markets.press("complete")).isEqualTo(302);
        FormTab again = task(NARRATIVE);

        assertThat(again.value("segments[0].market")).isEqualTo("Japón");
        assertThat(again.text("draft-review")).contains("Visita propia", "Aduana");
        again.type(again.choices("OTHER").get(0), "OTHER").press("draft");
        assertThat(again.value("segments[0].source")).isEqualTo("Aduana");
        assertThat(again.press("complete")).isEqualTo(302);
    }

    @Test
    void aRevisionsStepFollowsTheDraftOfItsSource() {
        work(MARKETS, data -> ((ObjectNode) data.at("/markets/0")).put("market", "Corea"));
        work(NARRATIVE, data -> ((ObjectNode) data.at("/segments/0")).put("market", "Corea"));
        reach(PLAN);
        RevisionClient client = new RevisionClient(money.api, creation, stage);
        String revision = client.open(MARKETS, NARRATIVE);

        ahead(MARKETS).type("markets[0].market", "Japón").press("draft");
        assertThat(steps.data(NARRATIVE).at("/segments/0/market").asString()).isEqualTo("Japón");

        ObjectNode markets = (ObjectNode) steps.data(MARKETS);
        ((ObjectNode) markets.at("/markets/0")).put("market", "Noruega");
        steps.draft(MARKETS, markets);
        JsonNode refused = client.post(409, revision + "/submit", Map.of("grounds", RevisionClient.GROUNDS));
        assertThat(refused.path("codes").toString()).contains("SOURCE_ROW_REMOVED");

        FormTab tab = ahead(NARRATIVE);
        tab.type(tab.choices("CURRENT").get(0), "CURRENT").press("draft");
        client.submit(revision);
    }

    @Test
    void aCompletedStepStaysAsItIsAndItsCorrectionOffersTheDifferences() {
        narrateKorea();
        assertThat(changedSources(Phase.STRATEGY)).isEmpty();

        correction(MARKETS)
                .type("markets[0].market", "Japón")
                .type("markets[0].source", "Aduana")
                .press("complete");

        assertThat(stored(NARRATIVE).at("/segments/0/market").asString()).isEqualTo("Corea");
        assertThat(changedSources(Phase.STRATEGY)).contains(NARRATIVE + " from " + MARKETS);
        assertThat(money.get(correctionApi(NARRATIVE))
                        .at("/offered/segments/0/market")
                        .asString())
                .isEqualTo("Japón");
        FormTab tab = correction(NARRATIVE);
        assertThat(tab.value("segments[0].market")).isEqualTo("Corea");
        assertThat(tab.text("source-offers")).contains("Japón", "Visita propia", "Aduana");

        assertThat(tab.type(tab.choices("OTHER").get(0), "OTHER").press("follow"))
                .isEqualTo(302);
        assertThat(tab.press("complete")).isEqualTo(302);

        assertThat(stored(NARRATIVE).at("/segments/0/market").asString()).isEqualTo("Japón");
        assertThat(stored(NARRATIVE).at("/segments/0/source").asString()).isEqualTo("Aduana");
        assertThat(changedSources(Phase.STRATEGY)).doesNotContain(NARRATIVE + " from " + MARKETS);
    }

    @Test
    void aCorrectionThroughTheApiAsksBeforeItKeepsAnOutdatedValue() {
        narrateKorea();
        correction(MARKETS).type("markets[0].market", "Japón").press("complete");
        JsonNode data = money.get(correctionApi(NARRATIVE)).path("data");
        ((ObjectNode) data.at("/segments/0")).put("source", "Encuesta");

        JsonNode refused = money.post(409, correctionApi(NARRATIVE), Map.of("data", data));

        assertThat(refused.path("codes").toString()).contains("SOURCE_VALUE_CHANGED");
    }

    @Test
    void aDirectorWhoKeepsHerAnswersIsNotToldAgain() {
        narrateKorea();
        correction(MARKETS).type("markets[0].source", "Aduana").press("complete");
        JsonNode before = stored(NARRATIVE);
        FormTab tab = correction(NARRATIVE);

        tab.type(tab.choices("CURRENT").get(0), "CURRENT").press("follow");

        assertThat(tab.choices("CURRENT")).isEmpty();
        assertThat(tab.press("complete")).isEqualTo(302);
        assertThat(stored(NARRATIVE)).isEqualTo(before);
        assertThat(changedSources(Phase.STRATEGY)).isEmpty();
    }

    @Test
    void stepsThatAreWrittenInOrderHaveNoChangedSource() {
        pledge("Arranque");
        for (Phase phase : Phase.values()) {
            while (!creation.openSteps(stage).contains("submit-milestone")) {
                creation.work(stage);
                assertThat(changedSources(phase)).isEmpty();
            }
            creation.work(stage);
            creation.council(stage, Vote.APPROVE);
        }
    }

    /** Completes the narrative with one carried market, whose source she changes. */
    private void narrateKorea() {
        work(MARKETS, data -> ((ObjectNode) data.at("/markets/0")).put("market", "Corea"));
        FormTab narrative = task(NARRATIVE);
        narrative
                .type("_carry.segments", narrative.option("_carry.segments", "Corea"))
                .press("carry:segments");
        narrative.type("segments[0].source", "Visita propia").answer().press("complete");
    }

    private List<String> changedSources(Phase phase) {
        return steps.phase(phase)
                .path("steps")
                .valueStream()
                .flatMap(step -> step.path("changedSources")
                        .valueStream()
                        .map(it -> step.path("form").asString() + " from " + it.asString()))
                .toList();
    }

    private FormTab correction(String step) {
        return new FormTab(mvc, as.visitor(stage.director()), steps.home() + "/dossier/" + step + "/correction");
    }

    private String correctionApi(String step) {
        return "/api" + steps.home() + "/dossier/" + step + "/correction";
    }

    @Test
    void aRowThatWasRemovedOnPurposeStaysAwayAndCanBeTakenBack() {
        pledge("Arranque", "Misión");
        FormTab tab = task(RESOURCES);
        String removed = tab.value("cash[0].purpose");
        tab.press("remove:cash[0]");

        tab.press("draft");

        assertThat(apiData(RESOURCES).path("cash").findValuesAsString("purpose"))
                .hasSize(1)
                .doesNotContain(removed);
        assertThat(tab.text("form-fields")).contains("filas que quedaron fuera de esta lista");
    }

    private void returnAndReopen(String... forms) {
        creation.council(stage, Vote.RETURN);
        work("answer-remarks", data -> List.of(forms).forEach(data.putArray("reopen")::add));
    }

    private void pledge(String... purposes) {
        work(
                "record-commitments",
                data -> List.of(purposes)
                        .forEach(it -> copyRow(data, "commitments")
                                .put("kindOfCommitment", "MONEY")
                                .put("description", it)
                                .put("amount", 50_000_000)
                                .put("currency", "COP")
                                .remove("hoursPerMonth")));
    }

    private void withdraw(String purpose) {
        contributions.of(stage.initiative()).stream()
                .filter(it -> it.purpose().equals(purpose))
                .forEach(it -> money.post(
                        200, "/api/contributions/" + it.id() + "/withdraw", Map.of("grounds", MoneyFixture.GROUNDS)));
    }

    /** The name of a cell in the row of the pledge with this purpose. */
    private static String cell(FormTab tab, String purpose, String key) {
        return tab.fields().keySet().stream()
                .filter(it -> it.startsWith("cash[") && tab.value(it).equals(purpose))
                .findFirst()
                .orElseThrow()
                .replace("purpose", key);
    }

    private static ObjectNode copyRow(ObjectNode data, String list) {
        return data.withArray(list).addObject().setAll((ObjectNode) data.at("/" + list + "/0"));
    }

    private void work(String step, Consumer<ObjectNode> change) {
        reach(step);
        creation.work(stage, open(step).orElseThrow(), change);
    }

    private void reach(String step) {
        for (int i = 0; i < 60 && open(step).isEmpty(); i++) {
            if (creation.openSteps(stage).isEmpty()) {
                creation.council(stage, Vote.APPROVE);
            } else {
                creation.work(stage);
            }
        }
    }

    private FormTab task(String step) {
        reach(step);
        return new FormTab(mvc, as.visitor(stage.director()), path(step));
    }

    private FormTab ahead(String step) {
        return new FormTab(mvc, as.visitor(stage.director()), steps.home() + "/steps/" + step + "/draft");
    }

    private String path(String step) {
        return "/tasks/" + open(step).orElseThrow().id();
    }

    private Optional<TaskView> open(String form) {
        return creation.open(stage).stream()
                .filter(it -> it.form().equals(form))
                .findFirst();
    }

    private JsonNode apiData(String step) {
        return money.get("/api" + path(step) + "/form").path("data");
    }

    private JsonNode stored(String form) {
        return entries.newest(stage.initiative(), form).orElseThrow().data();
    }
}
