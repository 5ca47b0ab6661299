package org.hito.creation.progress.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.command.ETagSource;
import org.hito.command.EntityTags;
import org.hito.command.FormDataRequest;
import org.hito.command.NotACommand;
import org.hito.creation.check.Requirement;
import org.hito.creation.progress.DraftStep;
import org.hito.creation.progress.PhaseStep;
import org.hito.creation.progress.PhaseView;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.StepRow;
import org.hito.creation.progress.StepState;
import org.hito.creation.progress.TeamSteps;
import org.hito.form.FormDefinition;
import org.hito.form.ListIds;
import org.hito.identity.PersonView;
import org.hito.platform.past.Timeless;
import org.hito.workflow.correction.ChangedSources;
import org.hito.workflow.step.StepDraft;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** Reads the steps of a phase, and writes their drafts. */
@RestController
@RequestMapping("/api/initiatives/{id}")
class PhaseApi {

    @Schema(name = "PhaseProgress")
    record PhaseJson(int done, int total, List<StepJson> steps, List<CheckJson> checks) {}

    @Schema(name = "PhaseStep")
    record StepJson(
            String step,
            String form,
            String title,
            StepState state,

            @Schema(description = "Whether a first round can skip it, so that it is not counted")
            boolean ifNeeded,

            @Schema(description = "The username of whoever has claimed or completed it, or else was given it") @Nullable
            String responsible,

            @Nullable LocalDate target,
            List<String> remarks,

            @Schema(
                    description =
                            "The forms or records that have changed since this completed step took rows or values from them")
            List<String> changedSources) {

        static StepJson of(StepRow row) {
            PhaseStep step = row.step();
            PersonView responsible = row.responsible();
            return new StepJson(
                    step.name(),
                    step.form(),
                    row.title(),
                    row.state(),
                    step.kind() == PhaseStep.Kind.IF_NEEDED,
                    responsible == null ? null : responsible.username(),
                    row.target(),
                    row.remarks(),
                    row.changedSources().stream()
                            .map(ChangedSources.Source::name)
                            .toList());
        }
    }

    @Schema(name = "MilestoneRequirement")
    record CheckJson(
            String text,

            @Schema(description = "What was counted, such as \"0 of 9 advisers named\"")
            List<String> figures,

            Requirement.State state,
            @Nullable String step) {}

    @Schema(name = "StepForm")
    record FormJson(
            @Schema(implementation = FormDefinition.class) ObjectNode schema,
            ObjectNode data,
            @Schema(description = ListIds.DESCRIPTION) Map<String, List<String>> rowIds) {}

    private final TeamSteps steps;
    private final PhaseViews views;
    private final DraftStep drafts;
    private final EntityTags tags;

    PhaseApi(TeamSteps steps, PhaseViews views, DraftStep drafts, EntityTags tags) {
        this.steps = steps;
        this.views = views;
        this.drafts = drafts;
        this.tags = tags;
    }

    @GetMapping("/phases/{phase}")
    @Operation(summary = "Read the steps of a phase and what its milestone needs; for the team and auditors")
    PhaseJson progress(@PathVariable String id, @PathVariable String phase) {
        PhaseView view = views.of(steps.initiative(id), PhaseViews.phase(phase));
        return new PhaseJson(
                view.count().done(),
                view.count().total(),
                view.rows().stream()
                        .filter(it -> it.step().kind().isContent())
                        .map(StepJson::of)
                        .toList(),
                view.checks().stream()
                        .map(it -> new CheckJson(it.text(), it.figures(), it.state(), it.step()))
                        .toList());
    }

    @GetMapping("/steps/{step}/form")
    @Timeless
    @Operation(summary = "Get the schema of a step's form with its initial values and its draft; for the team")
    FormJson stepForm(@PathVariable String id, @PathVariable String step) {
        StepDraft draft = drafts.read(steps.get(id, step));
        tags.send(draft.state());
        return new FormJson(
                draft.form().schema().json(),
                draft.data(),
                ListIds.of(draft.draft().answers()).byPath());
    }

    @PatchMapping("/steps/{step}/draft")
    @ETagSource("/api/initiatives/{id}/steps/{step}/form")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Operation(summary = "Change the given answers in a step's draft, before the step opens or while it is open")
    void changeStepDraft(@PathVariable String id, @PathVariable String step, @RequestBody FormDataRequest sent) {
        drafts.change(id, step, sent);
    }
}
