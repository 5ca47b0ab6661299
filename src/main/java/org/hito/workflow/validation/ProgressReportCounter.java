package org.hito.workflow.validation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;

/**
 * Counts the progress reports that the BPMN model of an initiative's operating year requires, whether they are modelled as a
 * loop or in sequence.
 */
public final class ProgressReportCounter {

    static final String FORM = "report-quarter";

    private static final String COUNTDOWN = "quartersLeft";
    private static final int QUARTERS = 4;

    private ProgressReportCounter() {}

    /** The number of reporting periods in a full year, from 1 to 4. A year without progress reports is one period. */
    public static int perYear(BpmnModelInstance model) {
        return Math.max(1, Math.min(QUARTERS, count(model, done -> QUARTERS - done)));
    }

    /** Whether there are at most four reports, and a loop of reports ends when no period is left. */
    static boolean areBounded(BpmnModelInstance model) {
        return count(model, done -> QUARTERS - done) <= QUARTERS && count(model, done -> 0) <= QUARTERS;
    }

    /** @param countdown the value of {@code quartersLeft} after a given number of reports */
    private static int count(BpmnModelInstance model, IntUnaryOperator countdown) {
        DiagramGraph diagramGraph = DiagramGraph.of(model);
        List<FlowNode> remaining = reports(model.getModelElementsByType(FlowNode.class));
        int done = 0;
        while (!remaining.isEmpty() && done <= QUARTERS) {
            int left = countdown.applyAsInt(++done);
            List<FlowNode> next = remaining.stream()
                    .flatMap(it -> it.getOutgoing().stream())
                    .filter(it -> canBeTaken(it, left))
                    .map(SequenceFlow::getTarget)
                    .toList();
            remaining = reports(diagramGraph.reached(next, it -> false, it -> canBeTaken(it, left)));
        }
        return done;
    }

    private static List<FlowNode> reports(Collection<FlowNode> nodes) {
        return nodes.stream()
                .filter(it -> StandardSteps.behaviour(it).equals(FORM))
                .toList();
    }

    private static boolean canBeTaken(SequenceFlow flow, int left) {
        FlowNode source = flow.getSource();
        return flow.getId().equals(source.getAttributeValue("default"))
                ? source.getOutgoing().stream().noneMatch(it -> holds(it, left).orElse(false))
                : holds(flow, left).orElse(true);
    }

    /** Empty if the countdown alone does not decide. */
    private static Optional<Boolean> holds(SequenceFlow flow, int left) {
        String condition = DiagramGraph.condition(flow);
        return Expressions.variablesIn(condition).equals(Set.of(COUNTDOWN))
                ? Conditions.evaluate(condition, Map.of(COUNTDOWN, Optional.of(left)))
                : Optional.empty();
    }
}
