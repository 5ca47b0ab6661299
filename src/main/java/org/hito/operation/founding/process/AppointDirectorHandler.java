package org.hito.operation.founding.process;

import java.util.List;
import java.util.Map;
import org.hito.form.FieldError;
import org.hito.operation.founding.AppointmentDraft;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills and validates the task form for a director's next term of office. The next step of the process records the
 * appointment.
 */
@Component
class AppointDirectorHandler implements FormHandler<AppointDirectorForm> {

    private final AppointmentDraft draft;
    private final JsonMapper json;

    AppointDirectorHandler(AppointmentDraft draft, JsonMapper json) {
        this.draft = draft;
        this.json = json;
    }

    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        AppointmentDraft.Term term = draft.of(task.initiativeId());
        ObjectNode data = json.createObjectNode()
                .put("director", term.director())
                .put("since", term.since().toString())
                .put("until", term.until().toString());
        if (!term.profile().isEmpty()) {
            data.set("profile", json.valueToTree(term.profile()));
        }
        return FormPrefill.of(data);
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        return answers.day("since").map(it -> answers.notBefore("until", it)).orElse(List.of());
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, AppointDirectorForm form) {
        return Map.of();
    }
}
