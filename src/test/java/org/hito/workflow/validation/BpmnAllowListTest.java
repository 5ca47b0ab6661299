package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hito.workflow.region.RegionFolder;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BpmnAllowListTest {

    private static final String FILE = "bpmn/creation/phase-strategy.bpmn";
    private static final String TASK = "id=\"UserTask_MapCluster\"";
    private static final String CONDITION = "${!activityValidated}";
    private static final SortedMap<String, byte[]> SHIPPED =
            RegionFolder.read(Path.of("target/classes")).files();
    private static final String MODEL = new String(SHIPPED.get(FILE), UTF_8);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${round lt 2 and !activityValidated}",
                "${not activityValidated and (round == 1 || round != 3)}",
                "${!(round == 1) or !(!(activityValidated))}",
                "#{initiativeId == \"a.b(c)\" or !activityValidated}"
            })
    void aConditionInTheGrammarIsAccepted(String condition) {
        assertThat(faults(MODEL.replace(CONDITION, condition))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${execution.getId() == 1}",
                "${round.class}",
                "${round['class']}",
                "${round(1)}",
                "${now()}",
                "${unknown}",
                "${round + 1}",
                "${(round}",
                "${}",
                "${round ==}",
                "${not round == 1}",
                "${held}${held}",
                "${compileDossierDelegate}",
                "activityValidated"
            })
    void anyOtherConditionIsRejectedOnEveryKindOfGateway(String condition) {
        for (String gateway : List.of("exclusiveGateway", "inclusiveGateway")) {
            assertThat(faults(MODEL.replace(CONDITION, condition).replace("exclusiveGateway", gateway)))
                    .singleElement()
                    .satisfies(it -> {
                        assertThat(it.warning()).isFalse();
                        assertThat(it.toString()).contains(FILE + ", Flow_", "is not a permitted expression");
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "camunda:dueDate='${dateTime().plusDays(5)}'",
                "camunda:candidateUsers='ana'",
                "xmlns:a='http://activiti.org/bpmn' a:formHandlerClass='org.example.Handler'"
            })
    void anAttributeThatRunsCodeOrBlocksTheTaskIsAnError(String attribute) {
        assertErrorOnTask(MODEL.replace(TASK, TASK + " " + attribute));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${execution.getId()}",
                "<![CDATA[$]]>{execution.getId()}",
                "<camunda:list><camunda:value>#{now()}</camunda:value></camunda:list>",
                "<camunda:script scriptFormat='juel'>1</camunda:script>"
            })
    void codeInAMappingIsAnError(String value) {
        assertErrorOnTask(withMapping(value));
    }

    @Test
    void theHelpOfATaskMayNameAVariableButCallNothing() {
        assertThat(faults(insertInTask("<bpmn:documentation>", "Ronda ${round}. ")))
                .isEmpty();
        assertErrorOnTask(insertInTask("<bpmn:documentation>", "${execution.getId()}"));
    }

    @Test
    void aHarmlessExtraIsOneWarning() {
        for (String model : List.of(withMapping("texto"), MODEL.replace(TASK, TASK + " camunda:owner='ana'"))) {
            assertThat(faults(model)).extracting(ModelFault::warning).containsExactly(true);
        }
    }

    @Test
    void settingsForCamundasOwnToolsAreIgnored() {
        String settings =
                " camunda:priority='${rank}' camunda:followUpDate='soon' camunda:asyncAfter='true' camunda:exclusive='false'";

        assertThat(faults(MODEL.replace(TASK, TASK + settings))).isEmpty();
    }

    @Test
    void lanesAndAnnotationsAreDrawings() {
        String drawn = MODEL.replaceFirst(
                        "<bpmn:startEvent",
                        "<bpmn:laneSet id='Lanes'><bpmn:lane id='Lane' name='Equipo'/></bpmn:laneSet>$0")
                .replace(
                        "</bpmn:process>",
                        "<bpmn:textAnnotation id='Note'><bpmn:text>${any.text()}</bpmn:text></bpmn:textAnnotation></bpmn:process>");

        assertThat(faults(drawn)).isEmpty();
    }

    @Test
    void aFifthPhaseIsRejectedWithTheWayToAddSteps() {
        String id = "phase-consolidation";
        byte[] copy = MODEL.replace("\"phase-strategy\"", "\"" + id + "\"").getBytes(UTF_8);

        assertThat(new RegionModels(SHIPPED, new TreeMap<>(Map.of("bpmn/creation/" + id + ".bpmn", copy))).faults())
                .singleElement()
                .asString()
                .contains("four phases", "add the steps");
    }

    private static void assertErrorOnTask(String model) {
        assertThat(faults(model))
                .filteredOn(it -> !it.warning())
                .extracting(ModelFault::element)
                .containsExactly("UserTask_MapCluster");
    }

    private static String withMapping(String value) {
        return insertInTask(
                "</bpmn:documentation>",
                "<bpmn:extensionElements><camunda:inputOutput><camunda:inputParameter name='note'>" + value
                        + "</camunda:inputParameter></camunda:inputOutput></bpmn:extensionElements>");
    }

    private static String insertInTask(String after, String text) {
        return new StringBuilder(MODEL)
                .insert(MODEL.indexOf(after, MODEL.indexOf(TASK)) + after.length(), text)
                .toString();
    }

    private static List<ModelFault> faults(String model) {
        assertThat(model).isNotEqualTo(MODEL);
        return new RegionModels(SHIPPED, new TreeMap<>(Map.of(FILE, model.getBytes(UTF_8)))).faults();
    }
}
