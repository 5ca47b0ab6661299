package org.hito.simulation;

import static org.hito.simulation.Chamber.text;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Does people's tasks, and casts their ballots. */
final class Tasks {

    static final Operation COMPLETE = Operation.post("/tasks/{task}/complete").with(Tasks::answers);

    static final Operation VOTE = Operation.put("/rounds/{round}/ballot")
            .with(attempt -> Map.of("data", ballot(attempt, attempt.id("vote"))));

    /** Takes back the changes in a task's drafts. */
    static final Operation UNDO_DRAFTS = Operation.put("/tasks/{task}/draft")
            .when(it -> it.chamber.beforeDrafts.containsKey(it.id("task")))
            .with(it -> Map.of("data", it.answers(it.chamber.beforeDrafts.get(it.id("task")), Map.of())));

    /** What else people do with a task. */
    static final List<Operation> OTHER = List.of(
            Operation.post("/tasks/{task}/claim"),
            Operation.post("/tasks/{task}/claim").then(Operation.post("/tasks/{task}/unclaim")),
            Operation.post("/tasks/{task}/hand-over").with(Tasks::colleague),
            Operation.put("/tasks/{task}/draft").with(Tasks::draft));

    private final Chamber chamber;

    Tasks(Chamber chamber) {
        this.chamber = chamber;
    }

    static List<JsonNode> of(Chamber chamber, String person) {
        return Chamber.ordered(chamber.client
                .get(person, "/tasks?limit=100")
                .body()
                .path("items")
                .valueStream());
    }

    /** An attempt by this person on one of their tasks. */
    Attempt attempt(Operation operation, String person, JsonNode task) {
        return new Attempt(chamber, operation).by(person).on("task", task).variable("task", text(task, "/id"));
    }

    /** The members of an open vote mostly agree on one answer. */
    List<Attempt> ballots() {
        JsonNode round = chamber.pick(Chamber.ordered(
                chamber.read("/rounds").path("items").valueStream().filter(Chamber.is("/status", "OPEN"))));
        String mood = vote();
        return Chamber.ordered(round.path("roll").valueStream()).stream()
                .filter(it -> it.hasNonNull("person") && chamber.chance(85))
                .map(it -> new Attempt(chamber, VOTE)
                        .by(text(it, "/person"))
                        .on("round", round)
                        .variable("vote", chamber.chance(85) ? mood : vote()))
                .toList();
    }

    private String vote() {
        int roll = chamber.random.nextInt(100);
        return roll < 50
                ? "APPROVE"
                : roll < 65 ? "APPROVE_WITH_CONDITIONS" : roll < 93 ? "RETURN" : roll < 96 ? "REJECT" : "ABSTAIN";
    }

    /** A form starts with one action, and a real plan has more, of which one waits for another. */
    private static Object answers(Attempt attempt) {
        ObjectNode data = attempt.answers("/tasks/{task}/form", Map.of());
        if (attempt.fill("{task/form}").equals("plan-year")
                && data.path("actions") instanceof ArrayNode actions
                && actions.size() == 1) {
            String end = text(actions, "/0/end");
            actions.add(((ObjectNode) actions.get(0).deepCopy())
                    .put("name", attempt.chamber.unique("Rueda de negocios"))
                    .put("start", LocalDate.parse(end).plusDays(7).toString())
                    .put("end", LocalDate.parse(end).plusDays(30).toString())
                    .put("waits", true));
        }
        return Map.of("data", data);
    }

    private static Object draft(Attempt attempt) {
        JsonNode form = attempt.chamber
                .client
                .get(attempt.person(), attempt.fill("/tasks/{task}/form"))
                .body()
                .deepCopy();
        if (form.path("data") instanceof ObjectNode data) {
            // A form that proposes today will propose another day by then.
            data.removeIf(Chamber.is("", attempt.chamber.day(0)));
        }
        attempt.chamber.beforeDrafts.putIfAbsent(attempt.id("task"), form);
        return answers(attempt);
    }

    private static Object colleague(Attempt attempt) {
        JsonNode colleagues = attempt.chamber
                .client
                .get(attempt.person(), attempt.fill("/tasks/{task}/colleagues"))
                .body();
        return Map.of(
                "person",
                text(
                        attempt.chamber.pick(
                                Chamber.ordered(colleagues.path("items").valueStream())),
                        "/username"));
    }

    private static Map<String, ?> ballot(Attempt attempt, String vote) {
        JsonNode options = attempt.subject("round").at("/choice/options");
        if (!options.isEmpty()) {
            return Map.of(
                    "option", text(attempt.chamber.pick(options.valueStream().toList()), "/number"));
        }
        Map<String, Object> ballot = new HashMap<>(Map.of("vote", vote, "grounds", attempt.wordsOf(attempt.person())));
        if (vote.equals("APPROVE_WITH_CONDITIONS")) {
            ballot.put("conditions", List.of(Map.of("text", "Firmar el convenio", "due", attempt.chamber.day(20))));
        }
        List<String> steps = vote.equals("RETURN") ? RemarkSteps.choose(attempt, attempt.person()) : List.of();
        if (!steps.isEmpty()) {
            ballot.put("steps", steps);
        }
        return ballot;
    }
}
