package org.hito.workflow.incident;

import java.io.ByteArrayInputStream;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.form.FormField;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.ConditionInputs;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.validation.ProtectedElements;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Decides which blocked process steps may be reassigned or skipped. All others can only be retried. */
@Component
public class RepairRules {

    private final Supplier<Set<String>> standardForms = SingletonSupplier.of(RepairRules::standardForms);
    private final DeployedForms forms;
    private final ConditionInputs conditions;
    private final ProcessAnswers answers;

    RepairRules(DeployedForms forms, ConditionInputs conditions, ProcessAnswers answers) {
        this.forms = forms;
        this.conditions = conditions;
        this.answers = answers;
    }

    public Permission reassign(BlockedStep step) {
        return Permission.granted().unless(!isOrdinaryTask(step), RepairRules::retryOnly);
    }

    public Permission skip(BlockedStep step) {
        if (step.initiative() == null || !(isOrdinaryTask(step) || step instanceof BlockedStep.External)) {
            return Permission.granted().unless(true, RepairRules::retryOnly);
        }
        return Permission.granted()
                .unless(
                        conditions.readsAny(step.definition(), results(step)),
                        () -> new StateConflict("problem.incident.answer-needed"))
                .unless(
                        step instanceof BlockedStep.Task task && task.row().held(),
                        () -> new StateConflict("problem.initiative-is.ON_HOLD"));
    }

    /** A step that the chamber has added, or a questionnaire of a phase. */
    private boolean isOrdinaryTask(BlockedStep step) {
        if (!(step instanceof BlockedStep.Task task)) {
            return false;
        }
        TaskRow row = task.row();
        return ShippedModels.hasForm(row.form())
                ? row.process().startsWith("phase-") && !standardForms.get().contains(row.form())
                : TaskAssignment.isExtensible(row.process());
    }

    private Collection<String> results(BlockedStep step) {
        if (step instanceof BlockedStep.Task task) {
            return forms.find(step.definition(), task.row().form()).stream()
                    .flatMap(it -> FormField.flatten(it.schema().fields()).stream())
                    .filter(it -> it.hasKey() && !it.readonly())
                    .map(FormField::key)
                    .toList();
        }
        return answers.variables(step.definition())
                .externalStep(step.element())
                .outputs()
                .keySet();
    }

    /** The forms of the steps that no chamber may remove. */
    private static Set<String> standardForms() {
        Map<String, byte[]> shipped = ShippedModels.files();
        return shipped.keySet().stream()
                .filter(file -> file.contains("/phase-") && file.endsWith(".bpmn"))
                .flatMap(file -> {
                    Set<String> standard = ProtectedElements.of(file, shipped);
                    return Bpmn.readModelFromStream(new ByteArrayInputStream(shipped.get(file)))
                            .getModelElementsByType(UserTask.class)
                            .stream()
                            .filter(it -> standard.contains(it.getId()));
                })
                .map(UserTask::getCamundaFormRef)
                .collect(Collectors.toSet());
    }

    private static StateConflict retryOnly() {
        return new StateConflict("problem.incident.retry-only");
    }
}
