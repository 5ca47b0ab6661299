package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;

/**
 * A service task that sends a reminder.
 *
 * @param recipients roles and groups; empty for the holders of the open tasks
 * @param userTasks the tasks whose boundary events lead here; empty if the reminder is about the whole process
 */
public record ReminderTask(List<String> recipients, List<String> userTasks) {

    public static ReminderTask of(ServiceTask task) {
        List<String> recipients = Stream.ofNullable(task.getExtensionElements())
                .flatMap(it -> it.getChildElementsByType(CamundaProperties.class).stream())
                .flatMap(it -> it.getCamundaProperties().stream())
                .filter(it -> "recipients".equals(it.getCamundaName()))
                .flatMap(it -> TaskAssignment.split(Objects.toString(it.getCamundaValue(), "")).stream())
                .toList();
        List<String> userTasks = triggers(task).stream()
                .flatMap(it -> it instanceof BoundaryEvent event && event.getAttachedTo() instanceof UserTask step
                        ? Stream.of(step.getId())
                        : Stream.empty())
                .toList();
        return new ReminderTask(recipients, userTasks);
    }

    /**
     * Whether the task calls one of Hito's own notifications where that would state something false: a delay without the planned
     * date, or a condition's reminder without a condition. Such a task runs as a standard reminder.
     */
    public static boolean borrowsDelegate(ServiceTask task) {
        return switch (Objects.toString(task.getCamundaDelegateExpression(), "")) {
            case "${notifyDelayDelegate}" -> {
                List<CatchEvent> triggers = triggers(task);
                yield triggers.isEmpty()
                        || !triggers.stream().allMatch(it -> it.getTextContent().contains("${plannedDate.of("));
            }
            case "${remindOwnerDelegate}" ->
                !(task.getModelInstance().getModelElementById("condition-follow-up") instanceof Process);
            default -> false;
        };
    }

    /** The nearest event before the task on each path. */
    private static List<CatchEvent> triggers(ServiceTask task) {
        List<CatchEvent> events = new ArrayList<>();
        Set<FlowNode> seen = new HashSet<>(Set.of(task));
        Deque<FlowNode> pending = new ArrayDeque<>(seen);
        Collection<SequenceFlow> flows = task.getParentElement().getChildElementsByType(SequenceFlow.class);
        while (!pending.isEmpty()) {
            FlowNode node = pending.remove();
            if (node instanceof CatchEvent event) {
                events.add(event);
            } else {
                flows.stream()
                        .filter(it -> node.equals(it.getTarget()))
                        .map(SequenceFlow::getSource)
                        .filter(seen::add)
                        .forEach(pending::add);
            }
        }
        return events;
    }
}
