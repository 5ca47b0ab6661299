package org.hito.workflow.validation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * Finds the standard steps of a BPMN model: those that use Hito's own code, forms, messages and dates. They work only
 * in their standard order, because the domain objects behind them reject other transitions. The questionnaires of an
 * initiative's creation phases do not count as standard steps, except the one on funding.
 */
final class StandardSteps {

    private static final Set<String> FIXED_IN_PHASES =
            Set.of("answer-remarks", "justify-gaps", "submit-milestone", "secure-resources", "${stepForm}");

    /** {@link YearRules} checks these. */
    private static final Set<String> FREE_IN_YEARS = Set.of("report-quarter", "review-factors", "evaluate-year");

    private static final Set<String> FREE_NOTICES = Set.of("${notifyDelayDelegate}", "${plannedDate.of(execution)}");

    private final Set<String> shippedFiles;
    private final Set<String> free;

    /** @param standard the shipped model of the process */
    StandardSteps(String file, BpmnModelInstance standard, Set<String> shippedFiles) {
        this.shippedFiles = shippedFiles;
        boolean phase = file.contains("/" + MethodCheck.PHASE);
        this.free = standard.getModelElementsByType(FlowNode.class).stream()
                .filter(it -> FREE_NOTICES.contains(behaviour(it))
                        || FREE_IN_YEARS.contains(behaviour(it))
                        || phase && it instanceof UserTask && !FIXED_IN_PHASES.contains(behaviour(it)))
                .map(StandardSteps::behaviour)
                .collect(Collectors.toSet());
    }

    /** The technical settings of each standard step, by element id. */
    Map<String, String> in(FlowIndex model) {
        Map<String, String> steps = new LinkedHashMap<>();
        model.nodes().stream()
                .map(FlowIndex.Node::element)
                .filter(this::isStandard)
                .forEach(it -> steps.put(it.getId(), behaviour(it) + " " + settings(it)));
        return steps;
    }

    private boolean isStandard(FlowNode node) {
        String behaviour = behaviour(node);
        if (free.contains(behaviour)
                || RequestModel.isVote(node)
                || behaviour.equals(Vocabulary.REMINDER)
                || node instanceof ServiceTask task && ReminderTask.borrowsDelegate(task)) {
            return false;
        }
        String file = "/" + behaviour + (node instanceof UserTask ? ".form" : ".bpmn");
        return behaviour.startsWith("${")
                || !node.getChildElementsByType(MessageEventDefinition.class).isEmpty()
                || shippedFiles.stream().anyMatch(it -> it.endsWith(file));
    }

    /** What the element runs or waits for: its form, process, delegate, message or timer. Empty if there is nothing. */
    static String behaviour(FlowNode node) {
        if (node instanceof CatchEvent event) {
            return event.getEventDefinitions().stream()
                    .map(it -> it instanceof MessageEventDefinition message && message.getMessage() != null
                            ? message.getMessage().getName()
                            : it.getTextContent().strip())
                    .collect(Collectors.joining());
        }
        return node instanceof CallActivity call
                ? Objects.toString(call.getCalledElement(), "")
                : Objects.toString(
                        node.getAttributeValueNs(
                                BpmnModelConstants.CAMUNDA_NS,
                                node instanceof UserTask ? "formRef" : "delegateExpression"),
                        "");
    }

    /** Whether a token rests at the element until something happens. */
    static boolean waits(FlowNode node) {
        return node instanceof UserTask
                || node instanceof CallActivity
                || node instanceof IntermediateCatchEvent
                        && ConnectedModel.link(node).isEmpty()
                || node instanceof EventBasedGateway
                || node instanceof ServiceTask task && task.getCamundaTopic() != null;
    }

    /** The extension elements of a step, such as the variable mappings of a call. */
    static Stream<ModelElementInstance> extensions(FlowNode node) {
        return Stream.ofNullable(node.getExtensionElements()).flatMap(it -> it.getElements().stream());
    }

    private static String settings(FlowNode node) {
        if (node instanceof BoundaryEvent event) {
            return event.getAttachedTo().getId() + " " + event.cancelActivity();
        }
        if (node instanceof StartEvent event) {
            return String.valueOf(event.isInterrupting());
        }
        if (node instanceof Activity activity
                && activity.getLoopCharacteristics() instanceof MultiInstanceLoopCharacteristics loop) {
            return loop.isSequential() + " " + loop.getCamundaCollection() + " " + loop.getCamundaElementVariable()
                    + " " + loop.getTextContent().strip();
        }
        return extensions(node)
                .map(it -> Stream.of("businessKey", "source", "sourceExpression", "target")
                        .map(it::getAttributeValue)
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(">")))
                .sorted()
                .collect(Collectors.joining());
    }
}
