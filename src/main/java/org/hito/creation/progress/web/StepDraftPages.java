package org.hito.creation.progress.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import org.hito.command.Commands;
import org.hito.command.NotACommand;
import org.hito.command.Target;
import org.hito.creation.progress.DraftStep;
import org.hito.creation.progress.StepState;
import org.hito.creation.progress.TeamStep;
import org.hito.creation.progress.TeamSteps;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.ProblemException;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.step.StepDraft;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.hito.workflow.task.page.TaskPageModel;
import org.hito.workflow.teamwork.CompleteTodo;
import org.hito.workflow.teamwork.StepTodos;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.node.ObjectNode;

/** The page on which a step is written ahead. It goes on saving when the step opens meanwhile. */
@Controller
@RequestMapping("/initiatives/{id}/steps/{step}/draft")
@NotACommand(NotACommand.Reason.FORM_SUPPORT)
class StepDraftPages {

    private static final String FINISH = "finish";

    private final TeamSteps steps;
    private final DraftStep drafts;
    private final StepPageView view;
    private final TaskBrowserForm browser;
    private final FormDraftViews draftViews;
    private final MyTasks myTasks;
    private final StepTodos todos;
    private final Commands commands;
    private final TaskPageModel taskPage;

    StepDraftPages(
            TeamSteps steps,
            DraftStep drafts,
            StepPageView view,
            TaskBrowserForm browser,
            FormDraftViews draftViews,
            MyTasks myTasks,
            StepTodos todos,
            Commands commands,
            TaskPageModel taskPage) {
        this.steps = steps;
        this.drafts = drafts;
        this.view = view;
        this.browser = browser;
        this.draftViews = draftViews;
        this.myTasks = myTasks;
        this.todos = todos;
        this.commands = commands;
        this.taskPage = taskPage;
    }

    @GetMapping
    @TodayOnly
    String open(@PathVariable String id, @PathVariable String step, Model model) {
        TeamStep found = steps.get(id, step);
        return found.permissionToDraft().isGranted()
                ? view.opened(found, drafts.read(found), model)
                : view.readOnly(found, model);
    }

    @PostMapping
    String save(
            @PathVariable String id,
            @PathVariable String step,
            @RequestParam MultiValueMap<String, String> params,
            @RequestParam MultiValueMap<String, MultipartFile> files,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        TeamStep found = steps.get(id, step);
        MultiValueMap<String, String> typed = TypedForm.plain(params);
        Optional<String> lost = withOthers(found);
        if (lost.isPresent()) {
            response.setStatus(HttpStatus.CONFLICT.value());
            return taskPage.late(lost.get(), typed, model);
        }
        StepDraft draft = drafts.readToWrite(found);
        boolean addedRows;
        try {
            addedRows = browser.addUploads(
                    draft.form(), typed, files, found.initiative().id());
        } catch (FormInvalid invalid) {
            response.setStatus(invalid.status().value());
            return view.edited(found, draft, typed, invalid.fieldErrors(), model);
        } catch (ProblemException refused) {
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused);
            return view.edited(found, draft, typed, List.of(), model);
        }
        if (HtmlFormDecoder.isEdit(typed)) {
            return view.edited(found, draft, typed, List.of(), model);
        }
        Merged merged =
                Idempotency.preparing(() -> drafts.save(id, step, typed, false)).merged();
        if (addedRows) {
            TaskBrowserForm.explainAddedRows(typed, model);
        }
        if (addedRows || merged.hasNews()) {
            return view.reviewed(found, merged, List.of(), model);
        }
        String button = typed.getFirst(HtmlFormDecoder.ACTION);
        List<FieldError> errors = FINISH.equals(button) ? errors(draft.form(), typed) : List.of();
        if (!errors.isEmpty()) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return view.reviewed(found, merged, errors, model);
        }
        return afterSaving(found, button, flash);
    }

    /** What the form itself would reject. Rules that depend on earlier steps apply when the step is completed. */
    private static List<FieldError> errors(PreparedForm form, MultiValueMap<String, String> typed) {
        ObjectNode answers = FormSubmission.withImpliedAnswers(
                form.schema(), TypedForm.of(form, typed).data());
        return FormDataValidator.check(form.schema(), answers, form.initial(), FormDataValidator.Mode.COMPLETE)
                .errors();
    }

    private String afterSaving(TeamStep step, @Nullable String button, RedirectAttributes flash) {
        if (step.ownTask() != null) {
            return redirect(step.url(), "phase.draft.now-open", flash);
        }
        if (FINISH.equals(button) && step.revision() != null) {
            return redirect(step.phasePage(), "inbox.draft.saved", flash);
        }
        if (FINISH.equals(button)) {
            todos.open(step.initiative().id(), step.step().form())
                    .ifPresent(it -> commands.run(CompleteTodo.class, Target.of(it.id())));
            return redirect(step.phasePage(), "phase.draft.finished", flash);
        }
        return redirect("leave".equals(button) ? step.phasePage() : step.url(), "inbox.draft.saved", flash);
    }

    private static String redirect(String path, String notice, RedirectAttributes flash) {
        flash.addFlashAttribute("notice", notice);
        return "redirect:" + path;
    }

    /** The step's task, if a colleague has claimed or completed it since the page was opened. */
    private Optional<String> withOthers(TeamStep found) {
        return Optional.ofNullable(
                        found.step().state() == StepState.DONE ? found.step().lastDone() : found.ownTask())
                .filter(it -> it.state() == TaskRow.State.DONE
                        || (it.assignee() != null && !it.assignee().equals(found.reader())))
                .flatMap(it -> myTasks.doable(List.of(it.id())).stream().findFirst());
    }

    @PostMapping("/autosave")
    ResponseEntity<Object> autosave(
            @PathVariable String id, @PathVariable String step, @RequestParam MultiValueMap<String, String> params) {
        DraftStep.Saved saved = Idempotency.preparing(() -> drafts.save(id, step, params, true));
        return draftViews.autosaved(saved.input(), saved.merged());
    }

    /** Re-renders the fields after an answer that others depend on has changed. */
    @PostMapping("/fields")
    String fields(
            @PathVariable String id,
            @PathVariable String step,
            @RequestParam MultiValueMap<String, String> params,
            Model model) {
        TeamStep found = steps.get(id, step);
        view.edited(found, drafts.read(found), TypedForm.plain(params), List.of(), model);
        return "form/fields :: fields(form=${form})";
    }
}
