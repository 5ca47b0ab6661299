package org.hito.workflow.validation;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;

/**
 * Validates the external tasks in a chamber's BPMN model, with their input and output mappings and their error events.
 */
final class ExternalTaskCheck {

    private static final Pattern EXPRESSION = Pattern.compile("[$#]\\{");

    private final String file;
    private final CustomVariables own;
    private final Set<String> passable = new TreeSet<>(ExternalStep.CONTEXT);
    private final List<ModelFault> faults;

    /** @param hitoVariables those that a chamber's own logic may read */
    ExternalTaskCheck(String file, CustomVariables own, Set<String> hitoVariables, List<ModelFault> faults) {
        this.file = file;
        this.own = own;
        this.faults = faults;
        passable.add("gate");
        passable.addAll(hitoVariables);
        passable.addAll(own.names());
    }

    void check(BpmnModelInstance model) {
        model.getModelElementsByType(ServiceTask.class).forEach(this::task);
        model.getModelElementsByType(ErrorEventDefinition.class).forEach(this::errorEvent);
    }

    private void task(ServiceTask task) {
        String id = Objects.toString(task.getId(), "");
        String topic = Objects.toString(task.getCamundaTopic(), "");
        if (task.getCamundaType() == null) {
            if (!topic.isEmpty()) {
                faults.add(ModelFault.warning(file, id, "external-task"));
            }
        } else if (ExternalStep.isExternal(task)
                && task.getCamundaDelegateExpression() == null
                && topic.matches("[\\w.:-]{1,100}")) {
            faults.add(ModelFault.notice(file, id, "external-waits", topic));
            ExternalStep step = own.externalStep(task.getId());
            step.inputs().forEach((name, text) -> input(id, name, text));
            step.outputs().forEach((name, text) -> output(id, name, text));
        } else {
            faults.add(ModelFault.error(file, id, "external-task"));
        }
    }

    private void input(String task, String name, String text) {
        String rest = ExternalStep.fill(text, it -> passable.contains(it) ? it : "${");
        if (text.isEmpty() || EXPRESSION.matcher(rest).find()) {
            faults.add(ModelFault.error(file, task, "external-input", name, String.join(", ", passable)));
        }
    }

    private void output(String task, String name, String text) {
        if (!own.canHoldWorkerResult(name)) {
            faults.add(ModelFault.error(file, task, "external-output-name", name));
        } else if (ExternalStep.variable(text).isEmpty()) {
            faults.add(ModelFault.error(file, task, "external-output", name, "${" + name + "}"));
        }
    }

    private void errorEvent(ErrorEventDefinition error) {
        String id = Objects.toString(error.getParentElement().getAttributeValue("id"), "");
        if (!(error.getParentElement() instanceof BoundaryEvent event
                && event.cancelActivity()
                && ExternalStep.isExternal(event.getAttachedTo()))) {
            faults.add(ModelFault.warning(file, id, "error-event"));
        } else if (error.getCamundaErrorCodeVariable() != null || error.getCamundaErrorMessageVariable() != null) {
            // The engine would store the worker's text under any name, including Hito's own.
            faults.add(ModelFault.error(file, id, "error-variable"));
        }
    }
}
