package org.hito.journey.recording;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.hito.journey.ApiClient;
import org.hito.journey.DemoUserDriver;
import org.hito.journey.SchemaFiller;
import org.hito.testing.TestClock;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The people of the demonstration, working in a running Hito. Bodies and answers are JSON, with single quotes and unquoted
 * names. A form's other answers come from its schema.
 */
final class Chamber {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();

    private static final Clock CLOCK = TestClock.running();

    private final ObjectNode issued = JSON.createObjectNode();
    private final int port;
    private final ApiClient client;
    private final DemoUserDriver player;

    Chamber(int port) {
        this.port = port;
        client = new ApiClient(port);
        player = new DemoUserDriver(client, CLOCK);
    }

    static ObjectNode json(String text) {
        return (ObjectNode) JSON.readTree(text);
    }

    static LocalDate today() {
        return LocalDate.now(CLOCK);
    }

    static String id(JsonNode item) {
        return item.required("id").asString();
    }

    /** The first item that has this value at the JSON pointer. */
    static JsonNode find(JsonNode items, String pointer, String value) {
        return items.valueStream()
                .filter(it -> it.at(pointer).asString("").equals(value))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No item has " + value + " at " + pointer + ": " + items));
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    ApiClient client() {
        return client;
    }

    DemoUserDriver player() {
        return player;
    }

    /** What the release has handed out, which tests need later. */
    ObjectNode issued() {
        return issued;
    }

    /** Gives tests a record's id, under {@code ids} in {@code issued.json}. */
    String name(String name, String id) {
        issued.withObjectProperty("ids").put(name, id);
        return id;
    }

    String named(String name) {
        return issued.requiredAt("/ids/" + name).asString();
    }

    JsonNode get(String person, String path) {
        return client.get(person, path).must(200).body();
    }

    JsonNode post(String person, String path, String body, int status) {
        return client.post(person, path, json(body)).must(status).body();
    }

    String person(String username) {
        return id(find(get("admin", "/api/people?limit=100").path("items"), "/username", username));
    }

    /** Finds an initiative by a word of its name. */
    String initiative(String word) {
        return id(get("director", "/api/initiatives?q=" + word).at("/items/0"));
    }

    /** Fills in a form that has no task, as the director, and returns the new record's id. */
    String start(String form, String path, String answers) {
        ObjectNode data = fill("director", "", get("director", "/api/forms/" + form), answers);
        return id(client.post("director", path, Map.of("data", data)).must(201).body());
    }

    /** Registers an initiative, and takes it through so many phases. */
    String register(String name, int phases) {
        String initiative = start("register-initiative", "/api/initiatives", "{name: '%s'}".formatted(name));
        for (int phase = 0; phase < phases; phase++) {
            passMilestone(initiative);
        }
        return initiative;
    }

    void passMilestone(String initiative) {
        submit(initiative);
        vote(initiative, "{}");
    }

    /** The team completes its tasks until the council has the milestone. */
    void submit(String initiative) {
        boolean worked = true;
        while (worked) {
            worked = DemoUserDriver.TEAM.stream().anyMatch(person -> work(person, initiative, "{}"));
        }
    }

    /** The members vote alike until the vote closes. */
    void vote(String initiative, String ballot) {
        DemoUserDriver.COUNCIL.forEach(person -> work(person, initiative, ballot));
    }

    /** Completes the person's first task, if there is one. */
    boolean work(String person, String initiative, String answers) {
        List<JsonNode> open = player.tasks(person, initiative);
        open.stream().findFirst().ifPresent(task -> complete(person, initiative, task, answers));
        return !open.isEmpty();
    }

    /** The director works until this step is open, and gets its task. */
    JsonNode workUntil(String initiative, String step) {
        while (true) {
            List<JsonNode> open = player.tasks("director", initiative);
            for (JsonNode task : open) {
                if (task.path("definition").asString().equals(step)) {
                    return task;
                }
            }
            if (open.isEmpty()) {
                throw new AssertionError("The step " + step + " did not open in " + initiative);
            }
            complete("director", initiative, open.get(0), "{}");
        }
    }

    /** The director works until this step is open, and completes it. */
    void answer(String initiative, String step, String answers) {
        complete("director", initiative, workUntil(initiative, step), answers);
    }

    /** The person's open task whose value at the JSON pointer is this one. */
    JsonNode task(String person, String initiative, String pointer, String value) {
        return find(get(person, "/api/tasks?initiative=" + initiative).path("items"), pointer, value);
    }

    void complete(String person, String initiative, JsonNode task, String answers) {
        String path = "/api/tasks/" + id(task);
        ObjectNode data = fill(person, initiative, get(person, path + "/form"), answers);
        client.post(person, path + "/complete", Map.of("data", data)).must(200);
    }

    /** The answers decide which fields are shown, and replace whole lists. */
    private ObjectNode fill(String person, String initiative, JsonNode form, String answers) {
        ObjectNode given = json(answers);
        SchemaFiller.Choices choices = (field, initial, list, row) ->
                list.isEmpty() ? given.get(field.path("key").asString()) : null;
        return new SchemaFiller(() -> upload(person, initiative, "soporte.pdf"), choices, CLOCK)
                .fill(form)
                .setAll(given);
    }

    /** Records a receipt or an expense of a contribution, and returns its id. */
    String movement(String contribution, String kind, String day, long amount, String concept) {
        return movement(contribution, kind, concept, "day: '%s', amount: %s".formatted(day, amount));
    }

    String movement(String contribution, String kind, String concept, String answers) {
        JsonNode changed = post(
                "director",
                "/api/contributions/" + contribution + "/" + kind,
                "{data: {concept: '%s', %s}}".formatted(concept, answers),
                200);
        return id(find(changed.path("movements"), "/concept", concept));
    }

    /** Uploads a PDF of one blank page, and returns its id. */
    String upload(String person, String initiative, String name) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PDDocument pdf = new PDDocument()) {
            pdf.addPage(new PDPage());
            pdf.save(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return id(client.upload(person, initiative, name, bytes.toByteArray())
                .must(201)
                .body());
    }
}
