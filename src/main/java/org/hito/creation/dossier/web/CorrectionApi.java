package org.hito.creation.dossier.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.FormDataRequest;
import org.hito.command.NotACommand;
import org.hito.creation.dossier.DossierCorrections;
import org.hito.form.FormDefinition;
import org.hito.form.ListIds;
import org.hito.platform.Ids;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** The REST endpoints for correcting a dossier's answers. The form is named as in the dossier's sections. */
@RestController
@RequestMapping("/api/initiatives/{id}/dossier/{form}/correction")
class CorrectionApi {

    /** @param data the current answers */
    record CorrectionForm(
            @Schema(implementation = FormDefinition.class) ObjectNode schema,
            ObjectNode data,
            @Schema(description = ListIds.DESCRIPTION) Map<String, List<String>> rowIds,

            @Schema(
                    description =
                            "The answers after following their changed sources, as far as nobody edited them; else null")
            @Nullable
            ObjectNode offered) {}

    record CorrectionResult(boolean corrected) {}

    private final DossierCorrections dossierCorrections;
    private final FormSubmission submission;

    CorrectionApi(DossierCorrections dossierCorrections, FormSubmission submission) {
        this.dossierCorrections = dossierCorrections;
        this.submission = submission;
    }

    @GetMapping
    @Operation(summary = "Get the form for correcting a section of a dossier")
    CorrectionForm form(@PathVariable String id, @PathVariable String form) {
        TaskForms.PreparedForm preparedForm = dossierCorrections.form(Ids.ofInitiative(id), form);
        Draft stored = preparedForm.asDraft();
        ObjectNode followed = stored.following(preparedForm.sources()).data();
        return new CorrectionForm(
                preparedForm.schema().json(),
                preparedForm.readable(),
                ListIds.of(stored.answers()).byPath(),
                followed.equals(stored.data()) ? null : preparedForm.readable(followed));
    }

    @PostMapping
    @NotACommand(NotACommand.Reason.TASK)
    @Operation(
            summary = "Correct a section of a dossier",
            description = "Send all answers, with the reason in `correctionGrounds` if the form requires one.")
    CorrectionResult correct(@PathVariable String id, @PathVariable String form, @RequestBody FormDataRequest sent) {
        UUID initiative = Ids.ofInitiative(id);
        // The permission is checked first, so that an unauthorised user learns nothing about other errors.
        dossierCorrections.form(initiative, form);
        dossierCorrections.execute(initiative, form, submission.data(sent, form));
        return new CorrectionResult(true);
    }
}
