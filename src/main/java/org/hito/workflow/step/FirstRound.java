package org.hito.workflow.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/** Finds out which elements of a model a first round can avoid. */
final class FirstRound {

    private static final Pattern ROUND =
            Pattern.compile("\\s*[$#]\\{\\s*round\\s*([<>]=?|[!=]=)\\s*(\\d{1,9})\\s*}\\s*");

    private final Predicate<FlowNode> avoided;
    private final Collection<BoundaryEvent> boundaryEvents;

    /** The elements from which the end of their process or subprocess can be reached. */
    private final Set<FlowNode> finishing = new HashSet<>();

    private FirstRound(BpmnModelInstance model, Predicate<FlowNode> avoided) {
        this.avoided = avoided;
        this.boundaryEvents = model.getModelElementsByType(BoundaryEvent.class);
    }

    static boolean canFinishWithout(BpmnModelInstance model, Predicate<FlowNode> avoided) {
        FirstRound round = new FirstRound(model, avoided);
        List<FlowNode> remaining = new ArrayList<>(model.getModelElementsByType(FlowNode.class));
        Collections.reverse(remaining);
        boolean grown = true;
        while (grown) {
            grown = remaining.removeIf(it -> round.finishesFrom(it) && round.finishing.add(it));
        }
        return model.getModelElementsByType(Process.class).stream()
                .filter(Process::isExecutable)
                .anyMatch(round::finishes);
    }

    private boolean finishes(BaseElement scope) {
        return scope.getChildElementsByType(StartEvent.class).stream().anyMatch(finishing::contains);
    }

    private boolean finishesFrom(FlowNode node) {
        if (boundaryEvents.stream()
                .anyMatch(it -> it.cancelActivity() && finishing.contains(it) && node.equals(it.getAttachedTo()))) {
            return true;
        }
        if (avoided.test(node) || (node instanceof SubProcess && !finishes(node))) {
            return false;
        }
        List<SequenceFlow> certain = node.getOutgoing().stream()
                .filter(it -> isTaken(it).orElse(false))
                .toList();
        if (!certain.isEmpty() || node.getOutgoing().isEmpty()) {
            return certain.stream().map(SequenceFlow::getTarget).allMatch(finishing::contains);
        }
        return node.getOutgoing().stream()
                .filter(it -> isTaken(it).orElse(true))
                .map(SequenceFlow::getTarget)
                .anyMatch(finishing::contains);
    }

    /** Empty if that depends on answers or events. */
    private static Optional<Boolean> isTaken(SequenceFlow flow) {
        if (flow.getConditionExpression() == null) {
            FlowNode source = flow.getSource();
            boolean alternative = source instanceof ExclusiveGateway
                    || source instanceof EventBasedGateway
                    || flow.getId().equals(source.getAttributeValue("default"));
            return alternative ? Optional.empty() : Optional.of(true);
        }
        Matcher round = ROUND.matcher(flow.getConditionExpression().getTextContent());
        if (!round.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(round.group(2));
        return Optional.of(
                switch (round.group(1)) {
                    case "<" -> 1 < number;
                    case "<=" -> 1 <= number;
                    case ">" -> 1 > number;
                    case ">=" -> 1 >= number;
                    case "==" -> 1 == number;
                    default -> 1 != number;
                });
    }
}
