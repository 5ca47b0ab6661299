package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.journey.DemoUserDriver.COUNCIL;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.TestClock;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.IntNode;

/** Test helpers for a project: proposing it, passing its gates, submitting it to the council and recording expenses. */
abstract class ProjectJourney extends InitiativeJourney {

    static final Map<String, JsonNode> MACRO =
            Map.of("screeningCost", of(1_000), "executionEstimate", of(2_000_000_000L));

    @Autowired
    As as;

    @Autowired
    MockMvc pages;

    @Autowired
    RecordCheck recordCheck;

    /** Posts a page's form as the director, with names and values in turn. */
    String submitPage(int status, String path, String... fields) {
        var request = MockMvcRequestBuilders.post(path).accept("text/html").with(as.visitor("director"));
        for (int i = 0; i < fields.length; i += 2) {
            request.param(fields[i], fields[i + 1]);
        }
        return Answer.of(pages, status, request);
    }

    String page(String person, String path) {
        return client.page(as.session(person), path);
    }

    String propose(Map<String, JsonNode> told) {
        return player.propose("director", initiative, told);
    }

    ApiClient.Answer spendOfProject(String project, int amount, String payee) {
        return post(
                "/api/projects/" + project + "/spendings",
                Map.of(
                        "spentOn", today(), "amount", amount, "concept", "Ensayos", "payee", payee, "purpose",
                        "STUDIES"));
    }

    ApiClient.Answer post(String path, Map<String, Object> data) {
        return client.post("professional", path, Map.of("data", new HashMap<>(data)));
    }

    JsonNode project(String id) {
        return client.get("director", "/api/projects/" + id).must(200).body();
    }

    void next(String project, String definition) {
        next(project, definition, Map.of());
    }

    void next(String project, String definition, Map<String, JsonNode> told) {
        JsonNode task = tasks("director", project).get(0);
        assertThat(task.path("definition").asString()).isEqualTo(definition);
        player.complete("director", initiative, task, told);
    }

    void vote(String project, String vote) {
        COUNCIL.forEach(person -> tasks(person, project).stream()
                .findFirst()
                .ifPresent(task -> player.complete(
                        person,
                        initiative,
                        task,
                        Map.of("vote", of(vote), "grounds", of("Razones del consejo por escrito")))));
    }

    List<JsonNode> tasks(String person, String project) {
        return player.tasks(person, initiative).stream()
                .filter(it -> it.path("project").path("id").asString("").equals(project))
                .toList();
    }

    static String today() {
        return TestClock.today().toString();
    }

    static JsonNode of(Object value) {
        return JsonMapper.shared().valueToTree(value);
    }

    ApiClient.Answer reopen(String person, String project) {
        return client.post(person, "/api/projects/" + project + "/reopen", Map.of("grounds", "Se canceló por error"));
    }

    /** How many red flags of a kind the project has. */
    long flagged(String kind, String project) {
        return client.get("auditor", "/api/audit/clues?limit=200&clue=" + kind)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.at("/entry/data/project").asString("").equals(project))
                .count();
    }

    void assertRecordsMatchAuditLog() {
        assertThat(recordCheck.in(
                        Set.of(AuditStream.initiative(UUID.fromString(initiative))),
                        Set.of("project", "gate", "budget", "assessment", "condition")))
                .isEmpty();
    }

    /** Returns the events in the project's history. */
    List<String> events(String project) {
        return client.get("director", "/api/projects/" + project + "/history?limit=200")
                .must(200)
                .body()
                .findValuesAsString("event");
    }

    String defineIndicator(String name, String unit) {
        JsonNode form = client.get("director", "/api/forms/define-indicator?initiative=" + initiative)
                .must(200)
                .body();
        var data = new SchemaFiller(
                        () -> "",
                        Map.of("name", of(name), "unit", of(unit), "known", of("NO"), "value", IntNode.valueOf(100)))
                .fill(form);
        return client.post("director", "/api/initiatives/" + initiative + "/indicators", Map.of("data", data))
                .must(201)
                .body()
                .path("id")
                .asString();
    }
}
