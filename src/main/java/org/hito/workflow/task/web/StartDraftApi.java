package org.hito.workflow.task.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.command.FormDataRequest;
import org.hito.command.NotACommand;
import org.hito.platform.past.Timeless;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints for the current user's drafts of forms that belong to no task. The endpoint that returns the form
 * itself never includes the draft.
 */
@RestController
@RequestMapping("/api/forms/{formId}/draft")
@NotACommand(NotACommand.Reason.FORM_SUPPORT)
class StartDraftApi {

    private final StartDrafts drafts;
    private final FormSubmission submission;

    StartDraftApi(StartDrafts drafts, FormSubmission submission) {
        this.drafts = drafts;
        this.submission = submission;
    }

    @Timeless
    @GetMapping
    @Operation(summary = "Read your draft of a form")
    StartDrafts.DraftJson read(
            @PathVariable String formId,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable UUID body,
            @RequestParam(required = false) @Nullable UUID about) {
        return drafts.readable(handed(formId, initiative, body, about))
                .orElseThrow(() -> new NotFound("problem.form-no-draft"));
    }

    @PutMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Operation(summary = "Save a draft of a form that has no task")
    void keep(
            @PathVariable String formId,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable UUID body,
            @RequestParam(required = false) @Nullable UUID about,
            @RequestBody FormDataRequest sent) {
        TaskForms.PreparedForm preparedForm = handed(formId, initiative, body, about);
        drafts.saveChecked(preparedForm, submission.data(sent, formId));
    }

    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Operation(summary = "Delete your draft of a form")
    void drop(
            @PathVariable String formId,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable UUID body,
            @RequestParam(required = false) @Nullable UUID about) {
        drafts.drop(handed(formId, initiative, body, about));
    }

    /** Loads the form from the same parameters as the endpoint that returns it. */
    private TaskForms.PreparedForm handed(
            String formId, @Nullable UUID initiative, @Nullable UUID body, @Nullable UUID about) {
        return drafts.form(formId, initiative != null ? initiative : body != null ? body : about);
    }
}
