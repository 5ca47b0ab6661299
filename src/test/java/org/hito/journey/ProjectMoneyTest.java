package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.council.condition.ConditionLapsed;
import org.hito.council.item.ItemKind;
import org.hito.testing.SendsTwice;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the limits on a project's spending, both of money released by its stage decisions and of money that funders
 * contribute.
 */
@ExtendWith(SendsTwice.class)
class ProjectMoneyTest extends ProjectJourney {

    @Autowired
    TransactionTemplate transactions;

    @Autowired
    ApplicationEventPublisher events;

    @Test
    void contributionToACancelledProjectIsFrozen() {
        String id = propose(MACRO);
        next(id, "decide-gate");
        String contribution = contribute(id, "Fundación Semilla", 40);
        receive(contribution, 30).must(200);
        next(id, "screen-project");
        next(id, "decide-gate");
        next(id, "formulate-project");
        vote(id, "REJECT");
        assertThat(project(id).path("status").asString()).isEqualTo("KILLED");

        for (ApiClient.Answer refused : List.of(receive(contribution, 1), spend(contribution, 1, "Universidad"))) {
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.body().path("type").asString()).isEqualTo("urn:hito:problem:funds-frozen");
            assertThat(refused.body().path("detail").asString()).contains("cancelado", "Solo la dirección");
        }
        assertThat(promise(id, "Tarde", 5).status()).isEqualTo(422);
        assertThat(client.get("director", "/api/forms/record-contribution?initiative=" + initiative)
                        .must(200)
                        .body()
                        .path("schema")
                        .toString())
                .doesNotContain(id);
    }

    @Test
    void anExpenseIsChargedToTheChosenSourceFromTheInitiative() {
        String id = propose(Map.of("screeningCost", of(5_000_000)));
        String contribution = contribute(id, "Fundación Semilla", 2_400_000);
        String form = "/initiatives/" + initiative + "/expenses/new";
        assertThat(page("director", form)).contains("No hay aportes ni proyectos con saldo");
        next(id, "decide-gate");
        receive(contribution, 2_400_000).must(200);

        submitExpense(302, "project:" + id, "1,5 millones", today());
        submitExpense(302, "contribution:" + contribution, "$ 500 mil", today());
        submitExpense(409, "contribution:" + contribution, "2 millones", today());
        submitExpense(422, "project:" + id, "5 USD", today());
        submitExpense(422, "project:" + UUID.randomUUID(), "5", today());

        assertThat(submitExpense(422, "project:" + id, "5", "2001-01-01"))
                .contains("day-error")
                .doesNotContain("spentOn");
        assertThat(project(id).at("/budget/spent").asInt()).isEqualTo(2_000_000);
        assertThat(page("director", form)).contains("saldo 400.000 COP · disponible para ejecutar 3.000.000 COP");
        client.post("auditor", "/api/initiatives/" + initiative + "/expenses", Map.of("data", Map.of()))
                .must(403);
    }

    private String submitExpense(int status, String source, String amount, String day) {
        return submitPage(
                status,
                "/initiatives/" + initiative + "/expenses/new",
                "source",
                source,
                "amount",
                amount,
                "day",
                day,
                "concept",
                "Ensayos",
                "payee",
                "Universidad",
                "purpose",
                "STUDIES");
    }

    @Test
    void screeningAndFormulationCostsAboveTheirLimitsAreRejected() {
        JsonNode form = client.get("director", "/api/forms/propose-project?initiative=" + initiative)
                .must(200)
                .body();
        Map<String, JsonNode> told = Map.of("screeningCost", of(100_000_001), "formulationCost", of(300_000_001));

        ApiClient.Answer refused = client.post(
                "director",
                "/api/initiatives/" + initiative + "/projects",
                Map.of("data", new SchemaFiller(() -> "", told).fill(form)));

        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.body().path("errors").findValuesAsString("field"))
                .containsExactlyInAnyOrder("screeningCost", "formulationCost");
        assertThat(refused.body().path("errors").findValuesAsString("code")).containsOnly("max");
    }

    @Test
    void contributionCannotBeReceivedOrSpentWhileItsProjectIsOnHold() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String contribution = contribute(id, "Fundación Semilla", 40);
        receive(contribution, 30).must(200);
        next(id, "decide-gate", Map.of("decision", of("HOLD")));

        assertThat(receive(contribution, 1).body().path("detail").asString()).contains("en espera");
        assertThat(spend(contribution, 1, "Universidad").status()).isEqualTo(409);
        assertThat(promise(id, "Otra fundación", 5).status()).isEqualTo(201);
    }

    @Test
    void spendingAProjectContributionIsLimitedToTheReleasedAmount() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String contribution = contribute(id, "Fundación Semilla", 5_000);
        receive(contribution, 5_000).must(200);
        assertThat(spend(contribution, 1, "Universidad").body().path("type").asString())
                .isEqualTo("urn:hito:problem:beyond-released");

        next(id, "decide-gate");

        spend(contribution, 800, "Universidad").must(200);
        assertThat(spend(contribution, 300, "Universidad").body().path("left").asInt())
                .isEqualTo(200);
        assertThat(spendOfProject(id, 300, "Universidad").body().path("left").asInt())
                .isEqualTo(200);
        assertThat(project(id).path("budget").path("spent").decimalValue()).isEqualByComparingTo("800");
        JsonNode told = client.get("auditor", "/api/projects/" + id + "/spendings")
                .must(200)
                .body()
                .path("items")
                .get(0);
        assertThat(told.path("contribution").asString()).isEqualTo(contribution);
        assertThat(client.get("director", "/api/forms/spend-contribution?about=" + contribution)
                        .must(200)
                        .body()
                        .path("data")
                        .path("amount")
                        .decimalValue())
                .isEqualByComparingTo(new BigDecimal("200"));
    }

    @Test
    void rejectedMovementsAreInTheProjectHistoryWithAmountAndReason() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String contribution = contribute(id, "Fundación Semilla", 5_000);
        spend(contribution, 77, "Universidad");
        spendOfProject(id, 1_200, "Universidad");
        next(id, "decide-gate", Map.of("decision", of("HOLD")));
        spendOfProject(id, 33, "Universidad");
        receive(contribution, 44);
        spendOfProject(id, 0, "Universidad");

        List<JsonNode> refused = client.get("director", "/api/projects/" + id + "/history?limit=200")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().endsWith("-refused"))
                .toList();

        assertThat(refused.stream()
                        .map(it -> it.path("event").asString() + " "
                                + it.path("data").path("amount").asString() + " "
                                + it.path("data").path("refusal").asString()))
                .containsExactly(
                        "actor.contribution-spending-refused 77 BEYOND_RECEIVED",
                        "project.spending-refused 1200 BEYOND_RELEASED",
                        "project.spending-refused 33 FUNDS_FROZEN",
                        "actor.contribution-receipt-refused 44 FUNDS_FROZEN");
        assertThat(refused.get(1).path("summary").asString()).contains("1.200", "lo disponible para ejecutar");
        assertThat(page("director", "/projects/" + id + "/history"))
                .contains("los recursos del proyecto están congelados");
    }

    @Test
    void projectHistoryIsPagedOldestFirstAndAmountsHaveNoTrailingZeros() {
        String id = propose(Map.of("screeningCost", of(120)));
        next(id, "decide-gate");
        spendOfProject(id, 60, "Universidad").must(201);
        String path = "/api/projects/" + id + "/history?limit=2";
        List<Long> told = new ArrayList<>();
        for (String next = ""; next != null; ) {
            JsonNode page = client.get("director", path + next).must(200).body();
            page.path("items").forEach(it -> told.add(it.path("seq").asLong()));
            next = page.path("next").isNull()
                    ? null
                    : "&after=" + page.path("next").asString();
        }

        assertThat(told)
                .isNotEmpty()
                .isSorted()
                .doesNotHaveDuplicates()
                .hasSize(events(id).size());
        assertThat(events(id)).startsWith("project.proposed").endsWith("project.money-spent");
        for (String about : List.of("", "/spendings", "/history?limit=200")) {
            assertThat(client.get("director", "/api/projects/" + id + about)
                            .must(200)
                            .raw()
                            .body())
                    .as(about)
                    .doesNotContain("60.0", "120.0");
        }
    }

    @Test
    void inKindAndForeignCurrencySpendingIsLimitedToWhatWasReceived() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String hours = contribute(
                id,
                Map.of(
                        "form",
                        "IN_KIND",
                        "inKind",
                        "STAFF",
                        "quantity",
                        40,
                        "unit",
                        "horas",
                        "valuation",
                        "MARKET_PRICE",
                        "amount",
                        800));
        String dollars = contribute(id, Map.of("form", "CASH", "currency", "USD", "amount", 50));
        next(id, "decide-gate");

        assertThat(receive(hours, 801).body().path("type").asString()).isEqualTo("urn:hito:problem:beyond-promised");
        receive(hours, 500).must(200);
        assertThat(receive(hours, 301).body().path("left").asInt()).isEqualTo(300);
        receive(dollars, 50).must(200);
        assertThat(spend(hours, 501, "Universidad").body().path("type").asString())
                .isEqualTo("urn:hito:problem:beyond-received");
        spend(hours, 500, "Universidad").must(200);
        String path = "/api/contributions/" + dollars + "/spendings";
        Map<String, Object> valued = Map.of("day", today(), "amount", 50, "pesoValue", 200, "concept", "Ensayos");
        post(path, valued).must(200);
        assertThat(post(path, valued).body().path("currency").asString()).isEqualTo("USD");
        assertThat(project(id).path("budget").path("spent").asInt())
                .as("the value of the dollars, and no hours")
                .isEqualTo(200);
    }

    @Test
    void concurrentProjectAndContributionExpensesCannotExceedTheReleasedAmount() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String contribution = contribute(id, "Fundación Semilla", 5_000);
        receive(contribution, 5_000).must(200);
        next(id, "decide-gate");

        List<Integer> answers = IntStream.range(0, 8)
                .parallel()
                .mapToObj(n -> n % 2 == 0
                        ? spend(contribution, 300, "Universidad").status()
                        : spendOfProject(id, 300, "Universidad").status())
                .toList();

        assertThat(answers.stream().filter(it -> it < 300)).hasSize(3);
        assertThat(answers.stream().filter(it -> it >= 300)).containsOnly(409);
        assertThat(project(id).path("budget").path("spent").decimalValue()).isEqualByComparingTo("900");
    }

    @Test
    void g2RequiresAFirmsContributionEvenAfterTheAssessment() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        next(id, "formulate-project");
        JsonNode given = client.get("director", "/api/contributions?project=" + id)
                .must(200)
                .body()
                .path("items")
                .get(0);
        ApiClient.Answer withdrawn = client.post(
                "director",
                "/api/contributions/" + given.path("id").asString() + "/withdraw",
                Map.of("grounds", "Cambió de prioridades"));
        assertThat(withdrawn.status()).isEqualTo(409);
        assertThat(withdrawn.body().path("detail").asString()).contains("requiere contrapartida de las empresas");

        JsonNode giver = given.path("organisation");
        correct(giver, "ACADEMIA");
        assertThat(decideToGo(id).body().path("detail").asString()).contains("un requisito obligatorio");
        assertThat(project(id).path("gate").asString()).isEqualTo("G2");

        correct(giver, "FIRM");
        decideToGo(id).must(200);
        assertThat(project(id).path("gate").asString()).isEqualTo("G3");
    }

    @Test
    void fundsFrozenByALapsedConditionAreUnfrozenWhenTheCouncilApprovesAgain() {
        String id = propose(MACRO);
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        next(id, "formulate-project");
        vote(id, "APPROVE_WITH_CONDITIONS");
        String item = project(id).path("decisions").get(2).path("item").asString();
        transactions.executeWithoutResult(it -> events.publishEvent(new ConditionLapsed(
                UUID.randomUUID(),
                UUID.fromString(item),
                ItemKind.PROJECT,
                UUID.fromString(initiative),
                null,
                UUID.randomUUID(),
                UUID.randomUUID(),
                "Firmar el convenio",
                TestClock.today())));
        assertThat(project(id).path("frozenBy").asString()).isEqualTo("STOPPED");
        String task = tasks("director", id).get(0).path("id").asString();
        assertThat(page("director", "/tasks/" + task)).contains("apruebe de nuevo el proyecto");
        assertThat(page("director", "/projects/" + id)).contains("apruebe de nuevo el proyecto");

        next(id, "report-progress");
        next(id, "decide-unmet", Map.of("decision", of("RECYCLE")));
        next(id, "formulate-project");
        assertThat(spendOfProject(id, 1, "Universidad").body().path("detail").asString())
                .contains("consejo");
        vote(id, "APPROVE");

        assertThat(project(id).path("gate").asString()).isEqualTo("G3");
        assertThat(project(id).path("frozen").asBoolean()).isFalse();
        spendOfProject(id, 1, "Universidad").must(201);
        assertThat(client.get("director", "/api/projects/" + id + "/history?limit=200")
                        .must(200)
                        .body()
                        .findValuesAsString("event"))
                .contains("project.money-stopped", "project.money-freed");
    }

    @Test
    void aProjectSentBackFromItsExecutionNeedsNoMoreMoney() {
        String id = propose(Map.of());
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        assertThat(formulateWithoutParts(id).must(422).body().findValuesAsString("field"))
                .contains("executionParts");
        next(id, "formulate-project");
        next(id, "decide-gate");
        JsonNode budget = project(id).path("budget");
        next(id, "report-progress");
        next(id, tasks("director", id).get(0).path("definition").asString(), Map.of("decision", of("RECYCLE")));

        formulateWithoutParts(id).must(200);
        next(id, "decide-gate");

        assertThat(project(id).path("gate").asString()).isEqualTo("G3");
        assertThat(project(id).at("/budget/total")).isEqualTo(budget.path("total"));
        assertThat(project(id).at("/budget/released")).isEqualTo(budget.path("released"));
    }

    private ApiClient.Answer formulateWithoutParts(String project) {
        String task =
                "/api/tasks/" + tasks("director", project).get(0).path("id").asString();
        ObjectNode data = new SchemaFiller(() -> "", Map.of())
                .fill(client.get("director", task + "/form").must(200).body());
        data.putArray("executionParts");
        return client.post("director", task + "/complete", Map.of("data", data));
    }

    @Test
    void aPledgeToACancelledProjectIsNoLongerPending() {
        String id = propose(Map.of());
        String pledge = contribute(id, "Fundación Semilla", 40);
        String pending = "/api/inbox?type=PLEDGE&limit=200&initiative=" + initiative;
        assertThat(client.get("director", pending).must(200).body().toString()).contains(pledge);

        next(id, "decide-gate", Map.of("decision", of("KILL")));

        assertThat(client.get("director", pending).must(200).body().toString()).doesNotContain(pledge);
    }

    @Test
    void projectListsActiveContributionsWithReceivedAndSpentAmounts() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        next(id, "decide-gate");
        String came = contribute(id, "Fundación Semilla", 40);
        String gone = contribute(id, "Fundación Olvido", 70);
        receive(came, 30).must(200);
        spend(came, 20, "Universidad").must(200);
        client.post("director", "/api/contributions/" + gone + "/withdraw", Map.of("grounds", "Cambió de prioridades"))
                .must(200);

        JsonNode told = project(id).path("contributions");

        assertThat(told.findValuesAsString("contributor")).containsExactly("Fundación Semilla");
        assertThat(told.get(0).path("received").decimalValue()).isEqualByComparingTo("30");
        assertThat(told.get(0).path("spent").decimalValue()).isEqualByComparingTo("20");
        assertThat(page("director", "/projects/" + id))
                .contains("recibido 30, ejecutado 20 sin los gastos compartidos");
    }

    @Test
    void contributionsAreHiddenFromUsersWhoCannotSeeTheProject() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String contribution = contribute(id, "Fundación Semilla", 40);

        assertThat(client.get("council1", "/api/initiatives/" + initiative).status())
                .isEqualTo(200);
        assertThat(client.get("council1", "/api/projects/" + id).status()).isEqualTo(404);
        assertThat(client.get("council1", "/api/contributions/" + contribution).status())
                .isEqualTo(404);
        for (String path : List.of(
                "/api/contributions?initiative=" + initiative,
                "/api/initiatives/" + initiative + "/funding",
                "/api/initiatives/" + initiative + "/actors")) {
            assertThat(client.get("director", path).must(200).body().toString())
                    .as(path)
                    .contains(contribution);
            assertThat(client.get("council1", path).must(200).body().toString())
                    .as(path)
                    .doesNotContain(contribution, id);
        }
        assertThat(page("council1", "/initiatives/" + initiative + "/funding")).doesNotContain(contribution);
    }

    @Test
    void theSecretaryRecordsExpensesWithTheirReferencesOnEveryRoute() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        next(id, "decide-gate");
        String contribution = contribute(id, "Fundación Semilla", 40);
        String path = "/api/contributions/" + contribution;
        String ofProject = "/api/projects/" + id + "/spendings";
        String ofInitiative = "/api/initiatives/" + initiative + "/expenses";
        client.post(
                        "secretary",
                        path + "/receipts",
                        Map.of("data", Map.of("day", today(), "amount", 40, "concept", "Giro")))
                .must(200);

        spendAsSecretary(path + "/spendings", Map.of("day", today())).must(200);
        spendAsSecretary(ofProject, Map.of("spentOn", today(), "purpose", "STUDIES"))
                .must(201);
        spendAsSecretary(ofInitiative, Map.of("day", today(), "source", "contribution:" + contribution))
                .must(201);
        spendAsSecretary(ofInitiative, Map.of("day", today(), "source", "project:" + id, "purpose", "STUDIES"))
                .must(201);

        String[] references = {"CT-7701", "FE-88231", "Rubro de ensayos"};
        assertThat(client.get("auditor", ofProject).body().path("items"))
                .extracting(it -> List.of(
                        it.path("contractNumber").asString(),
                        it.path("invoiceNumber").asString(),
                        it.path("budgetLine").asString()))
                .hasSize(4)
                .containsOnly(List.of(references));
        assertThat(client.get("auditor", path).body().toString()).contains(references);
        assertThat(page("secretary", "/contributions/" + contribution)).contains(references);
        assertThat(page("secretary", "/projects/" + id)).contains(references);
        receive(contribute("INITIATIVE", "Fundación Semilla", 10), 10).must(200);
        assertThat(page("secretary", "/initiatives/" + initiative))
                .contains("/expenses/new")
                .doesNotContain("/measurements/new");
        for (String number : List.of("CT-7701", "FE-88231")) {
            assertThat(client.get("secretary", "/api/search?q=" + number).body().toString())
                    .contains("/projects/" + id);
        }
    }

    private ApiClient.Answer spendAsSecretary(String path, Map<String, Object> fields) {
        Map<String, Object> data = new HashMap<>(fields);
        data.putAll(Map.of("amount", 5, "concept", "Ensayos", "payee", "Laboratorio Central"));
        data.putAll(Map.of("contractNumber", "CT-7701", "invoiceNumber", "FE-88231", "budgetLine", "Rubro de ensayos"));
        return client.post("secretary", path + "?confirm=DUPLICATE_INVOICE", Map.of("data", data));
    }

    @Test
    void theSecretaryNeitherDecidesOnMoneyNorChangesTheRegister() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        String contribution = contribute(id, "Fundación Semilla", 40);
        String path = "/api/contributions/" + contribution;
        Map<String, Object> nothing = Map.of("data", Map.of());
        for (String act : List.of("/api/contributions", "/api/actors", "/api/services")) {
            assertThat(client.post("secretary", act, nothing).status()).as(act).isEqualTo(403);
        }
        assertThat(client.post("secretary", path + "/withdraw", Map.of("grounds", "Cambió de prioridades"))
                        .status())
                .isEqualTo(403);
        assertThat(client.get("secretary", "/api/actors/duplicates").status()).isEqualTo(403);
        assertThat(client.get("secretary", "/api/forms/deliver-service").status())
                .isEqualTo(403);

        assertThat(client.get("secretary", path).status()).isEqualTo(200);
        assertThat(client.get("secretary", "/api/actors").status()).isEqualTo(200);
        assertThat(page("secretary", "/contributions/" + contribution))
                .contains("/receipts")
                .doesNotContain("/withdraw");
        assertThat(page("secretary", "/initiatives/" + initiative + "/funding")).doesNotContain("/funding/new");
        assertThat(page("secretary", "/actors")).doesNotContain("/actors/new", "/actors/imports", "/actors/duplicates");
    }

    private void correct(JsonNode organisation, String kind) {
        client.put(
                        "director",
                        "/api/actors/" + organisation.path("id").asString(),
                        Map.of("data", Map.of("name", organisation.path("name").asString(), "kind", kind)))
                .must(200);
    }

    private ApiClient.Answer decideToGo(String project) {
        JsonNode task = tasks("director", project).get(0);
        return client.post(
                "director",
                "/api/tasks/" + task.path("id").asString() + "/complete",
                Map.of("data", Map.of("decision", "GO", "grounds", "Están todos los aportes")));
    }

    private String contribute(String project, String giver, int amount) {
        return promise(project, giver, amount).must(201).body().path("id").asString();
    }

    private String contribute(String project, Map<String, Object> told) {
        return promise(project, "Fundación Semilla", told)
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private ApiClient.Answer promise(String project, String giver, int amount) {
        return promise(project, giver, Map.of("amount", amount));
    }

    private ApiClient.Answer promise(String project, String giver, Map<String, Object> told) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "initiative",
                initiative,
                "project",
                project,
                "contributor",
                giver,
                "source",
                "PRIVATE",
                "form",
                "CASH",
                "currency",
                "COP",
                "due",
                today(),
                "purpose",
                "Ensayos"));
        data.putAll(told);
        return post("/api/contributions", data);
    }

    private ApiClient.Answer receive(String contribution, int amount) {
        return post(
                "/api/contributions/" + contribution + "/receipts",
                Map.of("day", today(), "amount", amount, "concept", "Desembolso"));
    }

    private ApiClient.Answer spend(String contribution, int amount, String payee) {
        return post(
                "/api/contributions/" + contribution + "/spendings",
                Map.of("day", today(), "amount", amount, "concept", "Ensayos", "payee", payee));
    }
}
