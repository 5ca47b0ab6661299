package org.hito.creation.progress.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.creation.progress.DraftStep;
import org.hito.creation.progress.TeamStep;
import org.hito.creation.progress.TeamSteps;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormDocuments;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.step.StepDraft;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.step.PlannedTasks;
import org.hito.workflow.teamwork.StepTodos;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.node.ObjectNode;

/** Fills the model of a step's pages. Each method returns the name of the template. */
@Component
class StepPageView {

    private final TeamSteps steps;
    private final DraftStep drafts;
    private final PlannedTasks plannedTasks;
    private final StepTodos todos;
    private final TaskBrowserForm browser;
    private final FormDraftViews draftViews;

    StepPageView(
            TeamSteps steps,
            DraftStep drafts,
            PlannedTasks plannedTasks,
            StepTodos todos,
            TaskBrowserForm browser,
            FormDraftViews draftViews) {
        this.steps = steps;
        this.drafts = drafts;
        this.plannedTasks = plannedTasks;
        this.todos = todos;
        this.browser = browser;
        this.draftViews = draftViews;
    }

    /** The step's questions, and its draft if it has one. */
    String readOnly(TeamStep step, Model model) {
        UUID initiative = step.initiative().id();
        Optional<StepDraft> draft = Optional.of(step).filter(steps::readsDrafts).map(drafts::read);
        PreparedForm form = draft.map(StepDraft::form)
                .orElseGet(() -> plannedTasks.emptyForm(step.step().planned()));
        addHeading(step, model);
        model.addAttribute("obstacle", step.permissionToDraft().denial().orElse(null));
        model.addAttribute("questions", Question.of(form.schema().fields()));
        model.addAttribute(
                "drafted",
                draft.filter(it -> it.stored() != null)
                        .map(it -> browser.values(form, it.draft().data(), initiative))
                        .orElse(List.of()));
        draft.ifPresent(it -> model.addAttribute(
                "undecided",
                draftViews.opened(it.draft(), it.savedAt(), documents(step)).sourceQuestions()));
        return "creation/step";
    }

    /** The draft, or else the initial data. */
    String opened(TeamStep step, StepDraft draft, Model model) {
        model.addAttribute("formDraft", draftViews.opened(draft.draft(), draft.savedAt(), documents(step)));
        return show(step, draft.form(), draft.draft().answers(), List.of(), model);
    }

    /** The user's own input again, which the draft does not have yet. */
    String edited(
            TeamStep step, StepDraft draft, MultiValueMap<String, String> typed, List<FieldError> errors, Model model) {
        PreparedForm form = draft.form();
        model.addAttribute(
                "formDraft", draftViews.edited(typed, draft.draft(), draft.savedAt(), true, documents(step)));
        return show(step, form, HtmlFormDecoder.edit(form.schema(), typed, form.initial()), errors, model);
    }

    /** The merged draft, with what others have changed in it. */
    String reviewed(TeamStep step, Merged merged, List<FieldError> errors, Model model) {
        StepDraft draft = drafts.read(step);
        model.addAttribute("formDraft", draftViews.reviewed(merged, draft.savedAt(), false, documents(step)));
        return show(step, draft.form(), merged.draft().answers(), errors, model);
    }

    private String show(TeamStep step, PreparedForm form, ObjectNode answers, List<FieldError> errors, Model model) {
        ObjectNode shown = FormDataValidator.overlay(form.schema(), answers, form.initial());
        addHeading(step, model);
        model.addAttribute(
                "form", browser.view(form, shown, errors, step.initiative().id(), LocaleContextHolder.getLocale()));
        return "creation/step-draft";
    }

    private void addHeading(TeamStep step, Model model) {
        model.addAttribute("teamStep", step);
        model.addAttribute("purpose", steps.purpose(step));
        model.addAttribute(
                "assignment",
                step.revision() == null
                        ? todos.open(step.initiative().id(), step.step().form()).orElse(null)
                        : null);
    }

    private FormDocuments documents(TeamStep step) {
        return browser.documents(step.initiative().id());
    }
}
