package org.hito.workflow.task.web;

import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.form.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Receives the drafts that the browser saves automatically while a user fills in a form that belongs to no task. */
@Controller
@NotACommand(NotACommand.Reason.FORM_SUPPORT)
class StartDraftPages {

    private final StartDrafts drafts;
    private final CommandFormPage page;

    StartDraftPages(StartDrafts drafts, CommandFormPage page) {
        this.drafts = drafts;
        this.page = page;
    }

    /** @param initiative the topic as older pages send it */
    @PostMapping("/forms/{formId}/draft")
    ResponseEntity<Object> keep(
            @PathVariable String formId,
            @RequestParam(name = "_topic", required = false) @Nullable String topic,
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam MultiValueMap<String, String> params) {
        StartFormSubject about =
                StartFormSubject.of(Objects.requireNonNullElse(topic == null ? initiative : topic, ""));
        TaskForms.PreparedForm preparedForm = drafts.form(formId, about.about()).on(about);
        MultiValueMap<String, String> typed = TypedForm.plain(params);
        if (topic == null) {
            typed.remove("initiative");
        }
        return page.autosave(preparedForm, typed);
    }
}
