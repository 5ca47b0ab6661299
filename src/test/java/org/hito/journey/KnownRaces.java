package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.ProjectJourney.of;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.hito.testing.AtOnce;
import org.hito.testing.TestClock;
import tools.jackson.databind.JsonNode;

/** Races that once went wrong. The two sides of each go to the two clients, which may call different instances. */
public final class KnownRaces {

    private static final String DIRECTOR = "director";
    private static final String PROFESSIONAL = "professional";
    private static final Map<String, String> GROUNDS = Map.of("grounds", "Así se acordó en la reunión");

    private final ApiClient first;
    private final ApiClient second;
    private final DemoUserDriver player;

    public KnownRaces(ApiClient first, ApiClient second) {
        this.first = first;
        this.second = second;
        this.player = new DemoUserDriver(first);
        // Getting a token takes longer than a race.
        List.of(DIRECTOR, PROFESSIONAL).forEach(it -> second.get(it, "/api/me").must(200));
    }

    public void runAll() {
        projectAgainstWithdrawal();
        pledgeAgainstWithdrawal();
        moneyAgainstClosingOfYear();
        gateAgainstWithdrawal();
        gateAgainstCancellation();
        twoReworkTasks();
        changeAgainstAnnulmentOfOrganisation();
    }

    void projectAgainstWithdrawal() {
        String id = player.register("Carrera");
        Object project = filled(id, "/api/forms/propose-project?initiative=" + id, Map.of());

        race(() -> withdraw(id), () -> second.post(PROFESSIONAL, "/api/initiatives/" + id + "/projects", project));

        assertThat(read("/api/projects?initiative=" + id).path("items").findValuesAsString("status"))
                .doesNotContain("ACTIVE");
        assertNotAfter(id, "initiative.withdrawn", "project.proposed");
    }

    void pledgeAgainstWithdrawal() {
        String id = player.register("Carrera");
        Object pledge = filled(id, "/api/forms/record-contribution?initiative=" + id, Map.of());

        race(() -> withdraw(id), () -> second.post(PROFESSIONAL, "/api/contributions", pledge));

        assertNotAfter(id, "initiative.withdrawn", "actor.contribution-recorded");
    }

    void moneyAgainstClosingOfYear() {
        String id = player.register("Carrera");
        int year = TestClock.today().getYear() - 1;
        JsonNode day = of(year + "-12-15");
        Map<String, JsonNode> lastYear =
                Map.of("pledgedOn", day, "day", day, "amount", of(1_000), "payee", of("Papelería Central"));
        Object pledge = filled(id, "/api/forms/record-contribution?initiative=" + id, lastYear);
        String funds = first.post(
                        DIRECTOR,
                        "/api/contributions",
                        filled(
                                id,
                                "/api/forms/record-contribution?initiative=" + id,
                                Map.of("pledgedOn", day, "amount", of(5_000))))
                .must(201)
                .body()
                .path("id")
                .asString();
        first.post(
                        DIRECTOR,
                        "/api/contributions/" + funds + "/receipts",
                        filled(id, "/api/forms/record-receipt?about=" + funds, lastYear))
                .must(200);
        Object expense = filled(id, "/api/forms/record-initiative-expense?initiative=" + id, lastYear);

        List<ApiClient.Answer> answers = AtOnce.run(List.of(
                () -> first.post(DIRECTOR, "/api/initiatives/" + id + "/closed-years", Map.of("year", year)),
                () -> second.post(PROFESSIONAL, "/api/contributions", pledge),
                () -> second.post(PROFESSIONAL, "/api/initiatives/" + id + "/expenses", expense)));

        answers.get(0).must(201);
        answers.forEach(it -> assertThat(it.status()).as(it.raw().body()).isIn(201, 409));
        assertNotAfter(
                id,
                "actor.financial-year-closed",
                "actor.contribution-recorded",
                "project.money-spent",
                "actor.contribution-spent");
    }

    void gateAgainstWithdrawal() {
        String id = player.register("Carrera");
        player.propose(DIRECTOR, id, Map.of());
        Callable<ApiClient.Answer> decision = completion(second, DIRECTOR, task(id, "decide-gate", 0));

        race(() -> withdraw(id), decision);

        assertVerifies(id);
    }

    void gateAgainstCancellation() {
        String id = player.register("Carrera");
        String project = player.propose(DIRECTOR, id, Map.of());
        Callable<ApiClient.Answer> decision = completion(second, DIRECTOR, task(id, "decide-gate", 0));

        race(() -> first.post(DIRECTOR, "/api/projects/" + project + "/cancel", GROUNDS), decision);

        assertThat(read("/api/projects/" + project).path("status").asString()).isEqualTo("KILLED");
        assertVerifies(id);
    }

    void twoReworkTasks() {
        String id = player.register("Carrera");
        completeUntilNoneIsOpen(id, DIRECTOR, Map.of());
        Map<String, JsonNode> returned = Map.of("vote", of("RETURN"), "grounds", of("Falta precisar la hipótesis"));
        DemoUserDriver.COUNCIL.forEach(it -> completeUntilNoneIsOpen(id, it, returned));
        player.complete(
                DIRECTOR,
                id,
                task(id, "answer-remarks", 0),
                Map.of("reopen", of(List.of("formulate-hypothesis", "identify-actors"))));

        List<ApiClient.Answer> answers = AtOnce.run(
                completion(first, DIRECTOR, task(id, "rework-step", 0)),
                completion(second, PROFESSIONAL, task(id, "rework-step", 1)));

        answers.forEach(it -> it.must(200));
        assertThat(player.tasks(DIRECTOR, id))
                .extracting(it -> it.path("definition").asString())
                .hasSize(1)
                .isSubsetOf("justify-gaps", "submit-milestone");
    }

    void changeAgainstAnnulmentOfOrganisation() {
        String id = first.post(
                        DIRECTOR,
                        "/api/actors",
                        filled(
                                "",
                                "/api/forms/register-actor",
                                Map.of("name", of("Taller " + UUID.randomUUID()), "taxId", of(""))))
                .must(201)
                .body()
                .path("id")
                .asString();

        race(
                () -> first.post(DIRECTOR, "/api/records/organisation/" + id + "/annul", GROUNDS),
                () -> second.sendJson(
                        DIRECTOR, "PATCH", "/api/actors/" + id, Map.of("data", Map.of("municipality", "Pereira"))));
    }

    private void completeUntilNoneIsOpen(String initiative, String person, Map<String, JsonNode> answers) {
        for (List<JsonNode> open = player.tasks(person, initiative);
                !open.isEmpty();
                open = player.tasks(person, initiative)) {
            if (open.get(0).path("definition").asString().equals("answer-remarks")) {
                return;
            }
            player.complete(person, initiative, open.get(0), answers);
        }
    }

    /** The closing always succeeds. The other side comes before it, or is refused. */
    private static void race(Callable<ApiClient.Answer> closing, Callable<ApiClient.Answer> other) {
        List<ApiClient.Answer> answers = AtOnce.run(closing, other);
        answers.get(0).must(200);
        assertThat(answers.get(1).status()).as(answers.get(1).raw().body()).isIn(200, 201, 404, 409);
        assertThat(answers.get(1).raw().body()).doesNotContain("El registro cambió");
    }

    private ApiClient.Answer withdraw(String initiative) {
        return first.post(DIRECTOR, "/api/initiatives/" + initiative + "/withdraw", GROUNDS);
    }

    private JsonNode task(String initiative, String definition, int index) {
        return player.tasks(DIRECTOR, initiative).stream()
                .filter(it -> it.path("definition").asString().equals(definition))
                .toList()
                .get(index);
    }

    private Callable<ApiClient.Answer> completion(ApiClient client, String person, JsonNode task) {
        String path = "/api/tasks/" + task.path("id").asString();
        Object answers = filled(task.at("/initiative/id").asString(), path + "/form", Map.of());
        return () -> client.post(person, path + "/complete", answers);
    }

    private Object filled(String initiative, String form, Map<String, JsonNode> answers) {
        return Map.of(
                "data",
                new SchemaFiller(() -> upload(initiative), answers)
                        .fill(first.get(DIRECTOR, form).must(200).body()));
    }

    private String upload(String initiative) {
        return first.upload(DIRECTOR, initiative, "soporte.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private void assertNotAfter(String initiative, String closing, String... refused) {
        List<String> newestFirst = read("/api/initiatives/" + initiative + "/history?limit=200")
                .path("items")
                .valueStream()
                .sorted(Comparator.comparingLong(it -> -it.path("seq").asLong()))
                .map(it -> it.path("event").asString())
                .toList();
        assertThat(newestFirst).contains(closing);
        assertThat(newestFirst.subList(0, newestFirst.indexOf(closing))).doesNotContain(refused);
        assertVerifies(initiative);
    }

    private void assertVerifies(String initiative) {
        JsonNode verification = read("/api/initiatives/" + initiative + "/history/verification");
        assertThat(verification.path("whole").asBoolean()).isTrue();
        assertThat(verification.path("differences")).isEmpty();
    }

    private JsonNode read(String path) {
        return first.get("auditor", path).must(200).body();
    }
}
