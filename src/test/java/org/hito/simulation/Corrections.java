package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.text;
import static org.hito.simulation.Operation.post;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Corrects and annuls what people have entered, and checks that an annulment leaves no trace in the figures. */
final class Corrections {

    static final Operation ANNUL = post("/records/{type}/{record}/annul").grounds();
    static final Operation CORRECT = post("/records/{type}/{record}/correct").with(Corrections::oneAnswer);

    private final Chamber chamber;

    Corrections(Chamber chamber) {
        this.chamber = chamber;
    }

    /** Corrects or annuls an earlier record, which others may have used since. */
    Attempt later() {
        return of(chamber.chance(60) ? CORRECT : ANNUL, chamber.pick(chamber.entered));
    }

    void annulAtOnce(Chamber.Entered record, Map<String, String> figuresBefore) {
        Reply reply = of(ANNUL, record).run();
        if (record.type().equals("project") && !reply.succeeded()) {
            // A proposal records the pledges of its payers, and the refusal says to annul them first.
            for (JsonNode pledge : reply.body().path("records")) {
                of(ANNUL, new Chamber.Entered("contribution", text(pledge, "/id"), record.person(), record.form()))
                        .run();
            }
            reply = of(ANNUL, record).run();
        }
        assertThat(reply.succeeded())
                .as("annulling a record that was just made: %s", reply.summary())
                .isTrue();
        Map<String, String> figures = figures();
        assertThat(figures.keySet())
                .as("records after an annulment")
                .containsExactlyInAnyOrderElementsOf(figuresBefore.keySet());
        figures.forEach((name, value) ->
                assertThat(value).as("%s after an annulment", name).isEqualTo(figuresBefore.get(name)));
    }

    /** Every total and status, by the name of its record. */
    Map<String, String> figures() {
        Map<String, String> figures = new TreeMap<>();
        for (JsonNode initiative : chamber.all("/initiatives")) {
            ObjectNode status = (ObjectNode) chamber.read("/initiatives/" + text(initiative, "/id") + "/status")
                    .deepCopy();
            figures.put("status of " + text(initiative, "/name"), text(initiative, "/status") + status);
        }
        add(figures, "/projects", "/name", "status", "budget");
        add(figures, "/contributions", "/purpose", "status", "amount", "outstanding", "balance");
        add(figures, "/charges", "/status", "amount", "paid");
        return figures;
    }

    private void add(Map<String, String> figures, String list, String name, String... fields) {
        for (JsonNode item : chamber.all(list)) {
            figures.put(
                    list + "/" + text(item, "/id") + " " + text(item, name),
                    ((ObjectNode) item.deepCopy()).retain(fields).toString());
        }
    }

    private Attempt of(Operation operation, Chamber.Entered record) {
        return new Attempt(chamber, operation)
                .by(record.person())
                .on("form", record.form())
                .variable("type", record.type())
                .variable("record", record.id());
    }

    private static Object oneAnswer(Attempt attempt) {
        Map.Entry<String, JsonNode> answer = attempt.chamber.pick(
                List.copyOf(attempt.answers(attempt.subject("form"), Map.of()).properties()));
        return Map.of("data", Map.ofEntries(answer), "grounds", attempt.grounds());
    }
}
