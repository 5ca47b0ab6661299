package org.hito.operation.founding.process;

import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Loads the form that a user submitted to set up an advisory council, director or working groups, for the service task
 * that follows. The form is already stored when that task runs.
 */
@Component
class SubmittedFoundingForms {

    private final FormEntries entries;
    private final JsonMapper json;

    SubmittedFoundingForms(FormEntries entries, JsonMapper json) {
        this.entries = entries;
        this.json = json;
    }

    <F> F newest(String founding, String form, Class<F> type) {
        return entries.newestAbout(founding, form)
                .map(it -> json.treeToValue(it.data(), type))
                .orElseThrow();
    }
}
