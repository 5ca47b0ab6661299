package org.hito.workflow.task.web;

import org.hito.command.NotACommand;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.FormDraftViews;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.TaskDrafts;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.hito.workflow.task.page.TaskPage;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page of a task. It works without JavaScript. {@link TaskSubmissionPages} receives its form. */
@Controller
class TaskPages {

    private final TaskPage taskPage;
    private final HandleTask handle;
    private final TaskDrafts drafts;
    private final FormDraftViews draftViews;
    private final TaskFormView view;

    TaskPages(TaskPage taskPage, HandleTask handle, TaskDrafts drafts, FormDraftViews draftViews, TaskFormView view) {
        this.taskPage = taskPage;
        this.handle = handle;
        this.drafts = drafts;
        this.draftViews = draftViews;
        this.view = view;
    }

    @GetMapping("/tasks/{id}")
    String task(@PathVariable String id, Model model) {
        TaskPage.TaskDetails task = taskPage.show(id);
        if (!task.state().workable()) {
            return view.withoutForm(task, model);
        }
        return task.elsewhere() == null ? view.opened(task, drafts.open(id), model) : "redirect:" + task.elsewhere();
    }

    @GetMapping("/tasks/{id}/diagram")
    String diagram(@PathVariable String id, Model model) {
        model.addAttribute("shown", taskPage.show(id));
        return "workflow/task-diagram";
    }

    /** Receives the draft that the page saves automatically. */
    @PostMapping("/tasks/{id}/draft")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    ResponseEntity<Object> draft(@PathVariable String id, @RequestParam MultiValueMap<String, String> params) {
        PreparedForm form = drafts.open(id).form();
        DraftInput input = TypedForm.of(form, params).draftInput().savedAutomatically();
        return draftViews.autosaved(input, Idempotency.preparing(() -> drafts.save(id, form, input)));
    }

    /** Re-renders the fields after an answer that others depend on has changed. */
    @PostMapping("/tasks/{id}/fields")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    String fields(@PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model) {
        return view.fields(taskPage.show(id), drafts.open(id), TypedForm.plain(params), model);
    }

    @PostMapping("/tasks/{id}/claim")
    @NotACommand(NotACommand.Reason.TASK)
    String claim(@PathVariable String id) {
        handle.claim(id);
        return "redirect:/tasks/" + id;
    }

    @PostMapping("/tasks/{id}/give-back")
    @NotACommand(value = NotACommand.Reason.TASK, api = "POST /api/tasks/{id}/unclaim")
    String giveBack(@PathVariable String id, RedirectAttributes flash) {
        handle.release(id);
        flash.addFlashAttribute("notice", "inbox.given-back");
        return "redirect:/inbox";
    }
}
