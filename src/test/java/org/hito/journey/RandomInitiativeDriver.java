package org.hito.journey;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.platform.MovableClock;
import org.hito.testing.TestClock;
import tools.jackson.databind.JsonNode;

/**
 * Generates test data by driving one initiative through the REST API with seeded random events, such as pledges,
 * measurements and project work.
 */
final class RandomInitiativeDriver {

    private final Supplier<ApiClient> connect;
    private final MovableClock clock;
    private final Random random;
    private final String id;
    private final String path;
    private ApiClient client;
    private int indicators;

    /** Imports an initiative in this phase, or as OPERATING. */
    RandomInitiativeDriver(Supplier<ApiClient> connect, MovableClock clock, String phase, long seed) {
        this.connect = connect;
        this.clock = clock;
        this.random = new Random(seed);
        this.client = connect.get();
        JsonNode form = read("/api/forms/bring-in-initiative");
        Map<String, JsonNode> answers = answers(Map.of("phase", phase, "name", "Estado " + UUID.randomUUID()));
        this.id = submit("/api/initiatives/brought-in", new SchemaFiller(() -> "", answers, clock).fill(form));
        this.path = "/api/initiatives/" + id;
    }

    String id() {
        return id;
    }

    ApiClient client() {
        return client;
    }

    /** One random event, followed by up to 25 days without any. */
    void step() {
        List<Runnable> events = List.of(
                this::pledge,
                this::receive,
                this::measure,
                this::reportProgress,
                this::workOnProject,
                this::workOnProject,
                this::work);
        events.get(random.nextInt(events.size())).run();
        waitDays(random.nextInt(26));
    }

    /** Connects again, because tokens expire. */
    void waitDays(int days) {
        clock.advance(Duration.ofDays(days));
        client = connect.get();
    }

    void command(String name) {
        client.post("director", path + "/" + name, Map.of("grounds", "Cambiaron las prioridades"))
                .must(200);
    }

    /** Gets the plan of the first year approved. Its actions start today and end in 90 days. */
    void approvePlan() {
        workUntil("APPROVED", this::work);
    }

    /** Leaves the council's vote on the report open. */
    void submitAnnualReport() {
        workUntil("REPORTED", () -> completeTask("director"));
    }

    private void workUntil(String yearStatus, Runnable work) {
        for (int round = 0;
                !read(path + "/years").at("/items/0/status").asString().equals(yearStatus);
                round++) {
            assertThat(round)
                    .as("rounds of work until the year is " + yearStatus)
                    .isLessThan(20);
            work.run();
        }
    }

    private void work() {
        completeTask("director");
        vote();
    }

    /** Every council member votes in favour of one matter. */
    void vote() {
        DemoUserDriver.COUNCIL.forEach(this::completeTask);
    }

    /** Leaves out the tasks of projects, and the measurements that an hourly job may request at any moment. */
    private void completeTask(String person) {
        player().tasks(person, id).stream()
                .filter(it -> !it.hasNonNull("project")
                        && !it.path("definition").asString().equals("record-measurement"))
                .filter(it -> person.equals("director") || !expired(it))
                .min(Comparator.comparing(it -> it.path("definition").asString()))
                .ifPresent(
                        task -> player().complete(person, id, task, answers(Map.of("start", day(0), "end", day(90)))));
    }

    /** Timers do not run in this test, so the task of a vote outlives its deadline. */
    private boolean expired(JsonNode task) {
        return task.hasNonNull("due")
                && Instant.parse(task.path("due").asString()).isBefore(clock.instant());
    }

    String propose() {
        return player().propose("director", id, Map.of());
    }

    /** Completes up to three tasks of the running project. A gate review sometimes holds or cancels it. */
    private void workOnProject() {
        for (int left = random.nextInt(3); left >= 0; left--) {
            Optional<JsonNode> task = player().tasks("director", id).stream()
                    .filter(it -> it.hasNonNull("project"))
                    .findFirst();
            if (task.isEmpty()) {
                propose();
            } else if (task.get().path("definition").asString().equals("decide-gate") && random.nextInt(4) == 0) {
                player().complete(
                                "director",
                                id,
                                task.get(),
                                answers(Map.of("decision", random.nextBoolean() ? "HOLD" : "KILL")));
            } else {
                player().complete("director", id, task.get(), answers(Map.of("dueOn", day(30))));
            }
        }
    }

    private void pledge() {
        pledge("INITIATIVE", 1000, random.nextBoolean() ? "COP" : "USD", random.nextInt(40));
    }

    String pledge(String project, int amount, String currency, int dueInDays) {
        return submit(
                "/api/contributions",
                Map.of(
                        "initiative",
                        id,
                        "project",
                        project,
                        "contributor",
                        "Fundación del Norte",
                        "source",
                        "COOPERATION",
                        "form",
                        "CASH",
                        "amount",
                        amount,
                        "currency",
                        currency,
                        "due",
                        day(dueInDays),
                        "purpose",
                        "Estudios"));
    }

    private void receive() {
        for (JsonNode pledge : read(path + "/funding").path("late")) {
            receive(
                    pledge.path("id").asString(),
                    pledge.path("amount").asInt() - pledge.path("received").asInt());
        }
    }

    void receive(String pledge, int amount) {
        submit(
                "/api/contributions/" + pledge + "/receipts",
                Map.of("day", day(0), "amount", amount, "concept", "Desembolso"));
    }

    /** Defines an indicator that should have reached 100 by today, and measures it. */
    private void measure() {
        Map<String, JsonNode> answers = answers(Map.of(
                "name",
                "Indicador " + ++indicators,
                "baseline",
                0,
                "baselineDate",
                day(-200),
                "value",
                100,
                "by",
                day(0)));
        JsonNode form = read("/api/forms/define-indicator?initiative=" + id);
        String indicator = submit(path + "/indicators", new SchemaFiller(() -> "", answers, clock).fill(form));
        String evidence = client.upload("director", id, "soporte.pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
        submit(
                "/api/indicators/" + indicator + "/measurements",
                Map.of(
                        "day",
                        day(0),
                        "value",
                        50 + random.nextInt(70),
                        "source",
                        "Encuesta anual",
                        "evidence",
                        List.of(evidence)));
    }

    private void reportProgress() {
        JsonNode year = read(path + "/years").at("/items/0");
        if (year.path("status").asString("").equals("APPROVED")) {
            String action = path + "/years/" + year.path("year").asInt() + "/actions/"
                    + year.at("/actions/0/id").asString();
            client.post("director", action, Map.of("progress", random.nextBoolean() ? 100 : 50))
                    .must(200);
        }
    }

    private DemoUserDriver player() {
        return new DemoUserDriver(client, clock);
    }

    private String day(int fromToday) {
        return LocalDate.now(clock.withZone(TestClock.ZONE)).plusDays(fromToday).toString();
    }

    private JsonNode read(String resource) {
        return client.get("director", resource).must(200).body();
    }

    private String submit(String resource, Object data) {
        ApiClient.Answer answer = client.post("director", resource, Map.of("data", data));
        assertThat(answer.status()).as("%s: %s", resource, answer.body()).isIn(200, 201);
        return answer.body().path("id").asString();
    }

    private static Map<String, JsonNode> answers(Map<String, ?> values) {
        return values.entrySet().stream().collect(toMap(Map.Entry::getKey, it -> ProjectJourney.of(it.getValue())));
    }
}
