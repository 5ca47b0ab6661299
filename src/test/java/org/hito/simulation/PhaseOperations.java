package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;
import static org.hito.simulation.Operation.patch;
import static org.hito.simulation.Operation.post;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.creation.questionnaire.Consultant;
import org.hito.initiative.Phase;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;

/** How a team divides the steps of a phase, and drafts them in any order. */
final class PhaseOperations {

    static final String STEP = "/initiatives/{initiative}/steps/{step}";

    private static final String PHASE = "/initiatives/{initiative}/phases/{initiative/phase}";
    private static final String WORD_IMPORTS = PHASE + "/word-imports";

    static final Operation DRAFT = onStep(patch(STEP + "/draft"))
            .with(PhaseOperations::draft)
            .weight(3)
            .essential();

    static final List<Operation> STEPS = List.of(
            DRAFT,
            onStep(post(WORD_IMPORTS))
                    .with(PhaseOperations::filledQuestionnaire)
                    .then(post(WORD_IMPORTS + "/{last/id}/confirm")),
            assign().weight(2).essential(),
            assign().then(post(STEP + "/unassign")),
            assign().then(post(STEP + "/remind")));

    private PhaseOperations() {}

    private static Operation onStep(Operation operation) {
        return operation
                .where("initiative", is("/status", "OPERATING", "CLOSED").negate())
                .when(PhaseOperations::chooseStep);
    }

    private static Operation assign() {
        return onStep(post(STEP + "/assignment"))
                .by(Who.DIRECTOR)
                .with(it -> Map.of(
                        "responsible",
                        it.chamber.pick(Who.PROFESSIONALS.of(it)),
                        "target",
                        it.chamber.day(it.chamber.between(1, 40))));
    }

    /** An unfinished step of the running phase, or of the next one if none is left. By mistake, it is any step of those two. */
    private static boolean chooseStep(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        boolean any = chamber.mistake(10);
        List<String> steps = Stream.of(Phase.values())
                .dropWhile(it -> !it.name().equals(attempt.fill("{initiative/phase}")))
                .limit(2)
                .map(phase -> chamber.read(attempt.fill("/initiatives/{initiative}/phases/" + phase))
                        .path("steps")
                        .valueStream()
                        .filter(it -> any
                                || is("/state", "OPEN", "DRAFTED", "NOT_STARTED")
                                        .test(it))
                        .map(it -> text(it, "/step"))
                        .toList())
                .filter(it -> !it.isEmpty())
                .limit(any ? 2 : 1)
                .flatMap(List::stream)
                .toList();
        attempt.variable("step", chamber.pick(steps));
        return true;
    }

    private static Object draft(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        JsonNode form = chamber.client
                .get(attempt.fill("{initiative/director}"), attempt.fill(STEP + "/form"))
                .body();
        String draft = chamber.unique(DraftInvariant.MARK
                + " con lo que dijeron las empresas, los gremios y las universidades de la región en la visita");
        attempt.variable("draft", draft);
        return Map.of("data", Map.of(chamber.pick(longTexts(form.path("schema")).toList()), draft));
    }

    /** A consultant answers one long question. */
    private static Object filledQuestionnaire(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        String director = attempt.fill("{initiative/director}");
        JsonNode schema = chamber.client
                .get(director, attempt.fill(STEP + "/form"))
                .body()
                .path("schema");
        String key = chamber.pick(longTexts(schema).toList());
        String label = schema.findParents("key").stream()
                .filter(is("/key", key))
                .map(it -> text(it, "/label"))
                .findFirst()
                .orElseThrow(NoCandidate::new);
        Consultant consultant =
                new Consultant(chamber.client.download(director, attempt.fill(PHASE + "/questions.docx")));
        consultant.answer(
                chamber.pick(consultant.codesOf(label)),
                chamber.unique(
                        "Respuesta de la consultora con lo que dijeron las empresas, los gremios y las universidades de la región"));
        return new MockMultipartFile("file", "respuestas.docx", null, consultant.save());
    }

    /** The keys of the text areas that are always shown, outside lists. */
    static Stream<String> longTexts(JsonNode parent) {
        return parent.path("components")
                .valueStream()
                .filter(it -> !it.has("conditional")
                        && !it.has("path")
                        && !it.path("readonly").asBoolean(false))
                .flatMap(it -> is("/type", "textarea").test(it) ? Stream.of(text(it, "/key")) : longTexts(it));
    }
}
