package org.hito.workflow.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepMovesTest {

    @ParameterizedTest
    @CsvSource({"first, last, true", "left, last, false", "first, left, false", "last, first, false"})
    void aTokenGoesBackOnlyOverWholeParallelBlocks(String earlier, String current, boolean possible) {
        FlowGraph graph = new FlowGraph(Bpmn.createExecutableProcess()
                .startEvent()
                .userTask("first")
                .parallelGateway("fork")
                .userTask("left")
                .parallelGateway("join")
                .userTask("last")
                .endEvent()
                .moveToNode("fork")
                .userTask("right")
                .connectTo("join")
                .done());

        assertThat(StepMoves.canRepeat(
                        graph,
                        graph.find(earlier).orElseThrow(),
                        graph.find(current).orElseThrow()))
                .isEqualTo(possible);
    }
}
