package org.hito.workflow.task;

import java.util.List;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.workflow.engine.ConditionInputs;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.region.RequestModel;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes the earlier decision from the prefilled form of a reopened review task, so that the reviewer does not repeat it by
 * accident.
 */
@Component
class EarlierDecisionCleaner {

    private final ConditionInputs conditions;
    private final TaskAssignments assignments;

    EarlierDecisionCleaner(ConditionInputs conditions, TaskAssignments assignments) {
        this.conditions = conditions;
        this.assignments = assignments;
    }

    /**
     * Removes the required radio choices that a condition reads from the earlier answers to a chamber's own form, with the
     * fields that only those choices showed. A requester who corrects a request decides nothing, and keeps all answers.
     */
    void clear(ObjectNode earlier, FormSchema form, TaskRow task) {
        if (earlier.isEmpty()
                || ShippedModels.hasForm(task.form())
                || assignments
                        .of(task.processDefinition(), task.element(), task.form())
                        .groups()
                        .contains(RequestModel.REQUESTER)) {
            return;
        }
        List<FormField> fields = FormField.flatten(form.fields());
        for (FormField choice : fields) {
            if (choice.type() == FieldType.RADIO
                    && choice.required()
                    && !choice.readonly()
                    && conditions.readsAny(task.processDefinition(), List.of(choice.key()))) {
                fields.stream().filter(it -> dependsOn(it, choice, earlier)).forEach(it -> earlier.remove(it.key()));
                earlier.remove(choice.key());
            }
        }
    }

    private static boolean dependsOn(FormField field, FormField choice, ObjectNode answers) {
        return choice.options().stream()
                .anyMatch(it -> field.isHiddenBy(answers.deepCopy().put(choice.key(), it.value())));
    }
}
