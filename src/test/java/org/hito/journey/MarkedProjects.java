package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates confidential project data for leak tests. It submits one project to the advisers and one to the council, then
 * puts recognisable markers into what they must not read: expenses, receipts, overdue pledges, progress reports and
 * their files. Amounts come in pairs, so that no total equals a marked amount.
 */
final class MarkedProjects {

    /** The firm that is behind on its pledges. */
    static final String DEBTOR = "Morosa";

    private static final List<String> EVERYBODY = Stream.of(
                    Stream.of("director"),
                    DemoUserDriver.COUNCIL.stream(),
                    IntStream.rangeClosed(1, 9).mapToObj(it -> "advisor" + it))
            .flatMap(it -> it)
            .toList();
    private static final String[] EXPENSE = {"concept", "payee", "contractNumber", "invoiceNumber"};
    private static final int MAX_STEPS = 20;

    private final MarkedRecords records;
    private final ApiClient client;
    private final DemoUserDriver player;
    private final JdbcTemplate jdbc;
    private final String initiative;

    MarkedProjects(MarkedRecords records, ApiClient client, JdbcTemplate jdbc, String initiative) {
        this.records = records;
        this.client = client;
        this.player = new DemoUserDriver(client);
        this.jdbc = jdbc;
        this.initiative = initiative;
    }

    void create() {
        List<String> projects = List.of(project(100_000_000L), project(2_000_000_000L));
        records.ids.put("projects", projects);
        List<String> pledges = new ArrayList<>();
        for (String project : List.of("INITIATIVE", projects.get(0), projects.get(1))) {
            pledges.add(pledge(project, records.amount()));
            String paid = pledge(project, 90_000_000);
            pledges.add(paid);
            receive(paid);
            receive(paid);
            spendOfContribution(paid, 2_000);
            pledge(project, records.amount());
        }
        spendOfContribution(pledges.get(1), records.amount());
        records.ids.put("contributions", pledges.subList(0, 4));
        makeMistakes(pledges.get(1), projects.get(0));
        records.ids.merge(
                "actors",
                List.of(jdbc.queryForObject("SELECT id::text FROM organisation WHERE name = ?", String.class, DEBTOR)),
                (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
        projects.forEach(this::reportProgress);
    }

    /** The reasons of corrections, annulments and write-offs are confidential too. */
    private void makeMistakes(String pledge, String project) {
        spend(project);
        spendOfContribution(pledge, 1_000);
        String shared = newest("project=" + project);
        String direct = newest("contribution=" + pledge);
        act("/records/movement/" + shared + "/annul", "annulment", Map.of());
        act(
                "/records/movement/" + direct + "/correct?confirm=DUPLICATE_INVOICE",
                "correction",
                Map.of("data", Map.of("amount", 1_500)));
        act("/records/contribution/" + pledge + "/correct", "terms", Map.of("data", Map.of("amount", 95_000_000)));
        act("/contributions/" + pledge + "/write-off", "waiver", Map.of("amount", 1_000));
        act("/contributions/" + pledge + "/reschedule", "delay", Map.of("due", "2035-01-01"));
        records.ids.put("movements", List.of(shared, direct, newest("contribution=" + pledge)));
    }

    private String newest(String filter) {
        return client.get("director", "/api/movements?kind=SPENT&limit=1&" + filter)
                .must(200)
                .body()
                .at("/items/0/id")
                .asString();
    }

    private void act(String path, String mark, Map<String, Object> fields) {
        Map<String, Object> body = new HashMap<>(fields);
        body.put("grounds", records.mark(mark));
        client.post("director", "/api" + path, body).must(200);
    }

    /** The first expenses precede the sheet, which must not carry their invoices. */
    private String project(long estimate) {
        String id = player.propose(
                "director", initiative, answers(Map.of("screeningCost", 40_000_000, "executionEstimate", estimate)));
        workUntil(id, "G1");
        spend(id);
        spend(id);
        workUntil(id, "G3");
        return id;
    }

    private void workUntil(String project, String gate) {
        for (int step = 0; !gate.equals(gate(project)); step++) {
            assertThat(step).as("steps until " + gate).isLessThan(MAX_STEPS);
            List<String> people = tasks("director", project).isEmpty() || asksAdvisers(project)
                    ? EVERYBODY.subList(1, EVERYBODY.size())
                    : List.of();
            people.forEach(it -> complete(it, project, Map.of("vote", "APPROVE")));
            if (!gate.equals(gate(project))) {
                complete("director", project, Map.of());
            }
        }
    }

    private boolean asksAdvisers(String project) {
        return !tasks("advisor1", project).isEmpty();
    }

    private String gate(String project) {
        return jdbc.queryForObject("SELECT gate FROM project WHERE id = ?::uuid", String.class, project);
    }

    private void reportProgress(String project) {
        complete(
                "director",
                project,
                Map.of(
                        "deviation", records.mark("deviation"),
                        "remarks", records.mark("remarks"),
                        "evidence", List.of(records.file("progress"))));
        complete("director", project, Map.of("grounds", records.mark("gategrounds") + " por escrito y con detalle"));
    }

    private void complete(String person, String project, Map<String, Object> answers) {
        tasks(person, project).stream()
                .findFirst()
                .ifPresent(task -> player.complete(person, initiative, task, answers(answers)));
    }

    private List<JsonNode> tasks(String person, String project) {
        return player.tasks(person, initiative).stream()
                .filter(it -> project.equals(it.at("/project/id").asString("")))
                .toList();
    }

    private void spend(String project) {
        records.submit(
                "record-spending",
                project,
                "/api/projects/" + project + "/spendings?confirm=DUPLICATE_INVOICE",
                Map.of("amount", records.amount(), "evidence", List.of(records.file("invoice"))),
                EXPENSE);
    }

    private String pledge(String project, int amount) {
        return records.submit(
                "record-contribution",
                null,
                "/api/contributions",
                Map.of(
                        "project",
                        project,
                        "contributor",
                        DEBTOR,
                        "source",
                        "PRIVATE",
                        "form",
                        "CASH",
                        "amount",
                        amount,
                        "currency",
                        "COP",
                        "due",
                        TestClock.today().minusDays(2).toString(),
                        "evidence",
                        List.of(records.file("pledge"))),
                "purpose");
    }

    private void receive(String pledge) {
        records.submit(
                "record-receipt",
                pledge,
                "/api/contributions/" + pledge + "/receipts",
                Map.of("amount", records.amount(), "evidence", List.of(records.file("transfer"))),
                "concept");
    }

    private void spendOfContribution(String pledge, int amount) {
        records.submit(
                "spend-contribution",
                pledge,
                "/api/contributions/" + pledge + "/spendings?confirm=DUPLICATE_INVOICE",
                Map.of("amount", amount, "evidence", List.of(records.file("invoice"))),
                EXPENSE);
    }

    private static Map<String, JsonNode> answers(Map<String, Object> values) {
        Map<String, JsonNode> answers = new HashMap<>();
        values.forEach((key, value) -> answers.put(key, JsonMapper.shared().valueToTree(value)));
        return answers;
    }
}
