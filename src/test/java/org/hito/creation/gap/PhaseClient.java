package org.hito.creation.gap;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Phase;
import org.hito.journey.SchemaFiller;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Works on one phase of an initiative as its director, through the REST API. */
public record PhaseClient(Api api, UUID director, UUID initiative, Phase phase, String file, MovableClock clock) {

    static final String JUSTIFICATION = "justify-gaps";
    static final String SUBMISSION = "submit-milestone";

    String path() {
        return "/api/initiatives/" + initiative;
    }

    JsonNode get(String path) {
        return api.get(director, path);
    }

    void send(int status, String route, ObjectNode data) {
        if (clock.standing() != null) {
            clock.advance(Duration.ofSeconds(1));
        }
        api.call(status, director, route, Map.of("data", data));
    }

    List<String> openSteps() {
        return tasks().map(it -> it.path("form").asString()).sorted().toList();
    }

    /** The page of the step's open task. */
    String task(String step) {
        return tasks().filter(it -> it.path("form").asString().equals(step))
                .map(it -> "/tasks/" + it.path("id").asString())
                .findFirst()
                .orElseThrow(() -> new AssertionError(step + " is not among " + openSteps()));
    }

    private Stream<JsonNode> tasks() {
        return get("/api/tasks?initiative=" + initiative).path("items").valueStream();
    }

    JsonNode form(String step) {
        return get("/api" + task(step) + "/form");
    }

    /** Keeps the form's values, and invents the rest. */
    ObjectNode fill(JsonNode form) {
        return new SchemaFiller(() -> file, (field, initial, list, row) -> null, clock).fill(form);
    }

    ObjectNode complete(String step, Consumer<ObjectNode> change) {
        String task = "/api" + task(step);
        ObjectNode data = fill(get(task + "/form"));
        change.accept(data);
        send(200, "POST " + task + "/complete", data);
        return data;
    }

    void draft(String step, Consumer<ObjectNode> change) {
        String task = "/api" + task(step);
        ObjectNode data = fill(get(task + "/form"));
        change.accept(data);
        send(204, "PUT " + task + "/draft", data);
    }

    public ObjectNode correct(String step, Consumer<ObjectNode> change) {
        String correction = path() + "/dossier/" + step + "/correction";
        ObjectNode data = get(correction).path("data").asObject();
        change.accept(data);
        send(200, "POST " + correction, data);
        return data;
    }

    JsonNode liveDossier() {
        return get(path() + "/dossier?phase=" + phase).at("/dossiers/0");
    }

    JsonNode submittedDossier(int round) {
        return get(path() + "/dossier?phase=" + phase + "&round=" + round).at("/dossiers/0");
    }

    /** By step. */
    static Map<String, JsonNode> answers(JsonNode dossier) {
        return dossier.path("sections")
                .valueStream()
                .collect(Collectors.toMap(it -> it.path("form").asString(), it -> it.path("data")));
    }

    /** By the text of the gap without its figures, in the order of the rows. */
    static Map<String, String> measures(@Nullable JsonNode justification) {
        Map<String, String> measures = new LinkedHashMap<>();
        if (justification != null) {
            justification
                    .path("gaps")
                    .forEach(it -> measures.put(
                            it.path("gap").asString().replaceFirst(" \\(.*\\)$", ""),
                            it.path("measure").asString("")));
        }
        return measures;
    }

    static List<String> unjustified(JsonNode dossier) {
        return dossier.path("checks")
                .valueStream()
                .flatMap(it -> it.path("unjustified").valueStream())
                .map(JsonNode::asString)
                .toList();
    }
}
