package org.hito.journey;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates one confidential record of each kind for leak tests, acting as the director. Texts, file names and amounts
 * contain recognisable markers that a test can search responses for.
 */
final class MarkedRecords {

    static final String MARK = "zqxmarca";

    /** Marked amounts are this plus a number below 100. A total of two of them is not marked. */
    static final String PROPOSAL = MARK + "proposal";

    private static final int AMOUNT = 7_654_300;

    /** The marks that were stored. */
    final Set<String> marks = new TreeSet<>();

    /** The ids of the records, by the first segment of their paths. */
    final Map<String, List<String>> ids = new HashMap<>();

    private final ApiClient client;
    private final JdbcTemplate jdbc;
    private final String initiative;
    private final String path;
    private int amounts;

    MarkedRecords(ApiClient client, JdbcTemplate jdbc, String initiative) {
        this.client = client;
        this.jdbc = jdbc;
        this.initiative = initiative;
        this.path = "/api/initiatives/" + initiative;
        ids.put("initiatives", List.of(initiative));
    }

    void create() {
        String need = keep("needs", submit("record-need", null, path + "/needs", Map.of(), "what"));
        submit("answer-need", need, "/api/needs/" + need + "/answer", Map.of(), "words");
        keep(
                "referrals",
                submit("refer-need", need, "/api/needs/" + need + "/referrals", Map.of(), "institution", "notes"));
        submit("record-direct-deal", null, path + "/deals", Map.of(), "buyer", "what");
        submit("record-market-step", null, path + "/markets", Map.of(), "evidence");
        keep("anchors", submit("name-anchor", null, path + "/anchors", Map.of(), "what"));
        firmEvent();
        charge();
        contact();
        teamwork();
        proposedCondition();
        new MarkedProjects(this, client, jdbc, initiative).create();
    }

    /** Until the closing, only those who may vote read it. */
    private void proposedCondition() {
        String round = keep("rounds", jdbc.queryForObject("""
                        SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative
                        WHERE r.status = 'OPEN' AND n.name = 'Construcción'
                        """, String.class));
        Map<String, String> condition =
                Map.of("text", PROPOSAL, "due", TestClock.today().plusDays(60).toString());
        client.put(
                        "council6",
                        "/api/rounds/" + round + "/ballot",
                        Map.of(
                                "data",
                                Map.of(
                                        "vote",
                                        "APPROVE_WITH_CONDITIONS",
                                        "grounds",
                                        "Falta una firma",
                                        "conditions",
                                        List.of(condition))))
                .must(200);
    }

    private void firmEvent() {
        String today = TestClock.today().toString();
        String id = keep(
                "encounters",
                submit(
                        "convene-encounter",
                        null,
                        path + "/encounters",
                        Map.of("firstDay", today, "lastDay", today),
                        "name",
                        "purpose",
                        "place",
                        "agenda"));
        String encounter = "/api/encounters/" + id;
        submit("agree-contact", id, encounter + "/contacts", Map.of(), "other", "agreed");
        submit("record-deal", id, encounter + "/deals", Map.of(), "buyer", "what");
        keep(
                "agreed-contacts",
                jdbc.queryForObject(
                        "SELECT id::text FROM encounter_contact WHERE encounter = ?::uuid", String.class, id));
        String deal = keep(
                "deals",
                jdbc.queryForObject("SELECT id::text FROM encounter_deal WHERE encounter = ?::uuid", String.class, id));
        Map<String, Object> correction =
                Map.of("data", Map.of("what", mark("correct-dealwhat")), "grounds", mark("correct-dealgrounds"));
        client.post("director", "/api/records/deal/" + deal + "/correct", correction)
                .must(200);
    }

    private void charge() {
        String service = submit("register-service", null, "/api/services", Map.of("charging", "CHARGED", "price", 900));
        String id = keep(
                "charges",
                submit(
                        "deliver-service",
                        service,
                        "/api/service-deliveries",
                        Map.of("service", service, "evidence", List.of())));
        keep("services", service);
        keep("service-deliveries", id);
        String charge = "/api/charges/" + id;
        String receipt = keep("documents", file("receipt"));
        submit("record-payment", id, charge + "/payments", Map.of("amount", 100, "evidence", List.of(receipt)));
        submit("correct-charge", id, charge + "/correction", Map.of("amount", 800), "grounds");
        submit("write-off-charge", id, charge + "/write-off", Map.of(), "grounds");
    }

    private void contact() {
        String firm = keep(
                "actors",
                jdbc.queryForObject(
                        "SELECT organisation::text FROM service_delivery WHERE id = ?::uuid",
                        String.class,
                        ids.get("charges").get(0)));
        keep(
                "contacts",
                submit(
                        "record-contact",
                        firm,
                        "/api/actors/" + firm + "/contacts",
                        Map.of("mail", "contacto@example.org"),
                        "name"));
    }

    private void teamwork() {
        String firm = ids.get("actors").get(0);
        keep(
                "interactions",
                submit(
                        "record-interaction",
                        null,
                        path + "/interactions",
                        Map.of("firm", firm),
                        "subject",
                        "notes",
                        "followUp"));
        String todo = keep(
                "todos", submit("add-todo", null, path + "/todos", Map.of("repeats", "MONTHLY"), "title", "details"));
        String attachment = file("attachment");
        ids.put("documents", List.of(ids.get("documents").get(0), attachment));
        client.post(
                        "director",
                        "/api/comments/todos/" + todo,
                        Map.of("text", mark("comment"), "files", List.of(attachment)))
                .must(201);
    }

    /** @param about the record that the form belongs to, or null for the initiative */
    String submit(String form, String about, String to, Map<String, Object> answers, String... marked) {
        Map<String, JsonNode> told = new HashMap<>();
        answers.forEach((key, value) -> told.put(key, JsonMapper.shared().valueToTree(value)));
        Stream.of(marked).forEach(key -> told.put(key, JsonMapper.shared().valueToTree(mark(form + key))));
        JsonNode schema = client.get(
                        "director",
                        "/api/forms/" + form + (about == null ? "?initiative=" + initiative : "?about=" + about))
                .must(200)
                .body();
        ObjectNode data = new SchemaFiller(() -> "", told).fill(schema);
        ApiClient.Answer answer = client.post("director", to, Map.of("data", data));
        return answer.must(answer.status() == 200 ? 200 : 201).body().path("id").asString();
    }

    String mark(String kind) {
        String mark = MARK + kind.replace("-", "").toLowerCase(Locale.ROOT);
        marks.add(mark);
        return mark;
    }

    /** A new amount, which nobody outside the team may find. */
    int amount() {
        int amount = AMOUNT + ++amounts;
        marks.add(String.valueOf(amount));
        return amount;
    }

    /** Uploads a file with a marked name and returns its id. */
    String file(String kind) {
        return client.upload("director", initiative, mark(kind) + ".pdf", ApiClient.PDF)
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    private String keep(String kind, String id) {
        ids.put(kind, List.of(id));
        return id;
    }
}
