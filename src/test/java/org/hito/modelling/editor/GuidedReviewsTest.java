package org.hito.modelling.editor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.workflow.engine.ModelChecks;
import org.hito.workflow.validation.ModelFault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the guided editor draws no way around a review. */
class GuidedReviewsTest {

    private static final String START = "StartEvent_Requested";
    private static final String LEGAL = "{name:'Legal',instructions:'Revise',who:'secretary',review:true%s}";

    private final GuidedEditor editor = new GuidedEditor();
    private String request;

    @BeforeEach
    void createRequest() {
        request = editor.createRequest(
                "{name:'Convenio',starters:['professional'],review:'ALWAYS',who:'director',vote:'ALWAYS'}");
    }

    @ParameterizedTest
    @ValueSource(strings = {START, "UserTask_Review", "CallActivity_Vote"})
    void aCorrectedRequestStartsOverWhereverAReviewIsAddedOrMoved(String after) {
        editor.apply("step", request, after, LEGAL.formatted(",condition:'amount >=',limit:5000000"));
        assertThat(faults()).isEmpty();

        editor.apply(
                "step",
                request,
                START,
                "{name:'Radicar',instructions:'Radique',who:'secretary',questions:[{label:'Nota',type:'TEXTAREA'}]}");
        assertThat(faults()).isEmpty();

        editor.apply("move", request, "UserTask_Review", "{after:'%s'}".formatted(START));
        assertThat(faults()).isEmpty();

        editor.apply("remove", request, "UserTask_Review", "{}");
        assertThat(faults()).isEmpty();
        assertThat(RequestRestart.shortcuts(graph())).isEmpty();
    }

    @Test
    void aStepOfARequestTakesOverNoLimitFromTheOneBeforeIt() {
        request = editor.createRequest(
                "{name:'Viaje',starters:['professional'],review:'ABOVE',reviewLimit:5,who:'director',vote:'ABOVE',voteLimit:20}");

        editor.apply("step", request, "UserTask_Review", LEGAL.formatted(",condition:'amount >=',limit:50"))
                .apply("move", request, "UserTask_Review", "{after:'CallActivity_Vote'}");

        ProcessGraph graph = graph();
        assertThat(Stream.of("UserTask_Legal", "CallActivity_Vote", "UserTask_Review")
                        .map(it -> ConditionalBranches.around(graph, graph.node(it)).stream()
                                .map(ProcessGraph::condition)
                                .toList()))
                .containsExactly(List.of("amount >= 50"), List.of("amount > 20"), List.of("amount > 5"));
        assertThat(faults()).isEmpty();
    }

    @Test
    void aReviewCannotBeMovedIntoABranchThatHasItsOwnEnd() throws IOException {
        String trip = "bpmn/requests/trip.bpmn";
        GuidedEditor drawn = new GuidedEditor();
        Path root = Path.of("src/main/resources/demo/release");
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                drawn.files().put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }

        assertThat(drawn.elements("move", trip)).isEmpty();
    }

    @Test
    void aPlaceInAPhaseNamesTheConditionThatAStepTakesOver() {
        String phase = "bpmn/creation/phase-mobilisation.bpmn";
        editor.apply(
                        "step",
                        phase,
                        "UserTask_FormulateHypothesis",
                        "{name:'Cotizar',instructions:'Cotice',who:'director',questions:[{label:'Precio',type:'NUMBER',required:true}]}")
                .apply("step", phase, "UserTask_Cotizar", LEGAL.formatted(",condition:'precio >=',limit:50"));

        assertThat(editor.form("step", phase, "UserTask_Legal")
                        .field("condition")
                        .orElseThrow()
                        .options()
                        .get(0)
                        .label())
                .endsWith(": Precio ≥ 50)");
    }

    @Test
    void aQuestionThatRepeatsAnEarlierStepsFigureIsReadOnly() {
        String price = "questions:[{label:'Precio final',type:'NUMBER',required:true}]";
        editor.apply("step", request, START, LEGAL.formatted("," + price))
                .apply(
                        "step",
                        request,
                        "UserTask_Review",
                        "{name:'Pagar',instructions:'Pague',who:'secretary',%s}".formatted(price));

        assertThat(editor.file("forms/requests/pagar.form").schema().flatMap(it -> it.field("precioFinal")))
                .hasValueSatisfying(it -> assertThat(it.readonly()).isTrue());
        assertThat(faults()).isEmpty();
    }

    @Test
    void aSecondReviewNeedsAnotherPersonUnlessThatIsTurnedOff() {
        assertThat(editor.form("step", request, START)
                        .field(DifferentPeople.FIELD)
                        .flatMap(FormField::defaultValue))
                .hasValueSatisfying(it -> assertThat(it.asBoolean()).isTrue());

        editor.apply("step", request, "UserTask_Review", LEGAL.formatted(",differentPerson:true"));
        assertThat(model()).contains("name=\"differentFrom\" value=\"UserTask_Review\"");
        assertThat(faults()).isEmpty();

        editor.apply("reassign", request, "UserTask_Review", "{who:'director',differentPerson:false}");
        assertThat(model()).doesNotContain("differentFrom", "extensionElements");

        editor.apply("reassign", request, "UserTask_Review", "{who:'director',differentPerson:true}")
                .apply("remove", request, "UserTask_Legal", "{}");
        assertThat(model()).doesNotContain("differentFrom");
    }

    @Test
    void aQuestionThatRepeatsTheStartFormIsReadOnly() {
        String review = "forms/requests/request-convenio-review.form";

        editor.apply("new-question", review, "", "{label:'valor',type:'NUMBER',required:true}");

        assertThat(editor.file(review).schema().flatMap(it -> it.field("amount")))
                .hasValueSatisfying(it -> assertThat(it.readonly()).isTrue());
        assertThat(faults()).isEmpty();
    }

    private List<ModelFault> faults() {
        return new ModelChecks().faults(editor.files());
    }

    private ProcessGraph graph() {
        return new ProcessGraph(editor.file(request).xml(), Map.of());
    }

    private String model() {
        return new String(editor.files().get(request), UTF_8);
    }
}
