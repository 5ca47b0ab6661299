package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Operation.patch;
import static org.hito.simulation.Operation.post;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.creation.revision.StrategyRevision;
import tools.jackson.databind.JsonNode;

/** How a team revises its approved strategy, or writes it for the first time after moving in. */
final class RevisionOperations {

    private static final String REVISIONS = "/initiatives/{initiative}/strategy-revisions";
    private static final String REVISION = REVISIONS + "/{revision}";

    static final List<Operation> REVISE = List.of(
            open().essential(),
            open().then(write().then(submit())).weight(2).essential(),
            write().weight(3).essential(),
            submit().weight(2).essential(),
            editable(post(REVISION + "/steps")).by(Who.DIRECTOR).with(RevisionOperations::steps),
            editable(post(REVISION + "/draft")).by(Who.DIRECTOR).grounds(),
            editable(post(REVISION + "/discard")).by(Who.DIRECTOR));

    private RevisionOperations() {}

    private static Operation open() {
        return revisable(post(REVISIONS)).by(Who.DIRECTOR).with(it -> it.chamber.chance(15) ? Map.of() : steps(it));
    }

    private static Operation write() {
        return editable(patch(PhaseOperations.STEP + "/draft"))
                .when(RevisionOperations::chooseStep)
                .with(RevisionOperations::draft);
    }

    private static Operation submit() {
        return editable(post(REVISION + "/submit")).by(Who.DIRECTOR).grounds();
    }

    private static Operation revisable(Operation operation) {
        return operation.where(
                "initiative",
                is("/phase", "MOBILISATION", "STRATEGY")
                        .or(is("/status", "CLOSED"))
                        .negate());
    }

    private static Operation editable(Operation operation) {
        return revisable(operation).where("revision", is("/status", "DRAFT", "RETURNED"));
    }

    private static Object steps(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        return Map.of(
                "steps",
                Stream.generate(() ->
                                chamber.chance(40) ? RevisionInvariant.VISION : chamber.pick(StrategyRevision.FORMS))
                        .limit(chamber.between(1, 2))
                        .toList());
    }

    private static boolean chooseStep(Attempt attempt) {
        attempt.variable(
                "step",
                attempt.chamber.pick(attempt.subject("revision")
                        .path("steps")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList()));
        return true;
    }

    /** Answers the whole form, and marks its first long text. */
    private static Object draft(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        JsonNode form = chamber.client
                .get(attempt.person(), attempt.fill(PhaseOperations.STEP + "/form"))
                .body();
        Map<String, String> marked = PhaseOperations.longTexts(form.path("schema"))
                .findFirst()
                .map(it -> Map.of(it, chamber.unique(RevisionInvariant.MARK)))
                .orElse(Map.of());
        return Map.of("data", attempt.answers(form, marked));
    }
}
