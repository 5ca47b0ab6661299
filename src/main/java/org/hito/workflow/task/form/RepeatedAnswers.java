package org.hito.workflow.task.form;

import java.util.Optional;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.AnswerHistory;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.validation.FormRole;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Carries earlier answers into the editable fields of a chamber's own form that repeat them. */
@Component
class RepeatedAnswers {

    private final FormRoles roles;
    private final Reviews reviews;

    RepeatedAnswers(FormRoles roles, Reviews reviews) {
        this.roles = roles;
        this.reviews = reviews;
    }

    /**
     * A review starts without its last answers, so that nobody repeats a decision or a comment by accident. A form that is filled in
     * again starts with the changes that others have made to it.
     */
    void prefill(ObjectNode initial, DeployedForm form, TaskRow task) {
        FormRole role = roles.of(form.deployment(), task.process(), task.form());
        if (role.review()) {
            initial.removeAll();
        }
        if (role.repeated().isEmpty() && !role.ofRequester()) {
            return;
        }
        AnswerHistory history = reviews.history(task.businessKey());
        history.current(task.form())
                .filter(it -> !role.review())
                .ifPresent(it -> initial.setAll(FormDataValidator.carriedOver(form.schema(), it)));
        role.repeated()
                .forEach((key, origin) -> history.current(origin, key)
                        .filter(it -> fits(form, key, it))
                        .ifPresentOrElse(it -> initial.set(key, it), () -> initial.remove(key)));
    }

    /** The sent answers, in which a repeated field that was left out or emptied has its earlier value. */
    ObjectNode complete(ObjectNode sent, TaskForms.PreparedForm form, TaskRow task) {
        ObjectNode data = sent.deepCopy();
        FormRole role = roles.of(form.form().deployment(), task.process(), task.form());
        for (String key : role.repeated().keySet()) {
            if (form.initial().has(key) && AnswerHistory.isEmpty(data.path(key))) {
                data.set(key, form.initial().get(key));
            }
        }
        ObjectNode shown = form.schema().withoutHidden(data, form.initial());
        role.repeated().keySet().stream()
                .filter(it -> !shown.has(it) && AnswerHistory.isEmpty(sent.path(it)))
                .forEach(data::remove);
        return data;
    }

    /** A choice may offer fewer options than the field that it repeats. */
    private static boolean fits(DeployedForm form, String key, JsonNode answer) {
        Optional<FormField> choice =
                form.schema().field(key).filter(it -> it.type() == FieldType.SELECT || it.type() == FieldType.RADIO);
        return choice.stream()
                .allMatch(it ->
                        it.options().stream().anyMatch(option -> option.value().equals(answer.asString(""))));
    }
}
