package org.hito.operation.founding.process;

import org.hito.workflow.task.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Loads the form that was submitted in the task before a delegate. It is already stored when the delegate runs. */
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
