package org.hito.workflow.task.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.Confirmation;
import org.hito.command.NotACommand;
import org.hito.command.UnconfirmedWarnings;
import org.hito.form.FieldError;
import org.hito.form.FormDataValidator;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.AfterRequest;
import org.hito.platform.ProblemException;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.task.AnswerDifference;
import org.hito.workflow.task.CompleteTask;
import org.hito.workflow.task.HandleTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.NextStepFinder;
import org.hito.workflow.task.TaskBrowserForm;
import org.hito.workflow.task.TaskConfirmations;
import org.hito.workflow.task.TaskContext;
import org.hito.workflow.task.TaskForms.PreparedForm;
import org.hito.workflow.task.TaskPage;
import org.hito.workflow.task.TypedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.node.ObjectNode;

/** The page of a task. It works without JavaScript. */
@Controller
class TaskPages {

    private final TaskPage taskPage;
    private final HandleTask handle;
    private final CompleteTask complete;
    private final NextStepFinder nextStepFinder;
    private final TaskBrowserForm browser;
    private final TaskConfirmations confirmations;
    private final TransactionTemplate transaction;
    private final TaskContext context;

    TaskPages(
            TaskPage taskPage,
            HandleTask handle,
            CompleteTask complete,
            NextStepFinder nextStepFinder,
            TaskBrowserForm browser,
            TaskConfirmations confirmations,
            TransactionTemplate transaction,
            TaskContext context) {
        this.taskPage = taskPage;
        this.handle = handle;
        this.complete = complete;
        this.nextStepFinder = nextStepFinder;
        this.browser = browser;
        this.confirmations = confirmations;
        this.transaction = transaction;
        this.context = context;
    }

    @GetMapping("/tasks/{id}")
    String task(@PathVariable String id, Model model, Locale locale) {
        TaskPage.TaskDetails taskDetails = taskPage.show(id);
        if (taskDetails.elsewhere() != null && taskDetails.state().workable()) {
            return "redirect:" + taskDetails.elsewhere();
        }
        model.addAttribute("shown", taskDetails);
        if (taskDetails.state().workable()) {
            PreparedForm preparedForm = handle.form(id);
            ObjectNode data =
                    FormDataValidator.overlay(preparedForm.schema(), preparedForm.data(), preparedForm.initial());
            show(model, taskDetails, preparedForm, data, List.of(), locale);
        }
        return "workflow/task";
    }

    @GetMapping("/tasks/{id}/diagram")
    String diagram(@PathVariable String id, Model model) {
        model.addAttribute("shown", taskPage.show(id));
        return "workflow/task-diagram";
    }

    /**
     * Handles every button of the form: completing the task, saving a draft, or editing the form (adding a row, removing a
     * file).
     */
    @PostMapping("/tasks/{id}")
    @NotACommand(value = NotACommand.Reason.TASK, api = "POST /api/tasks/{id}/complete")
    String submit(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> params,
            @RequestParam MultiValueMap<String, MultipartFile> files,
            @RequestParam(name = "_reviewed", required = false) @Nullable Instant reviewed,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash,
            Locale locale) {
        TaskPage.TaskDetails taskDetails = taskPage.show(id);
        PreparedForm preparedForm = handle.form(id);
        UUID initiative = initiative(taskDetails);
        MultiValueMap<String, String> typed = TypedForm.plain(params);
        try {
            typed = browser.withUploads(preparedForm, params, files, initiative);
            if (HtmlFormDecoder.isEdit(typed)) {
                return edited(model, taskDetails, preparedForm, typed, List.of(), locale);
            }
            ObjectNode data = saveDraft(id, preparedForm, typed);
            if ("draft".equals(typed.getFirst(HtmlFormDecoder.ACTION))) {
                flash.addFlashAttribute("notice", "inbox.draft.saved");
                return "redirect:/tasks/" + id;
            }
            List<AnswerDifference> unseen = reviewed == null ? List.of() : context.changedSince(id, reviewed);
            if (!unseen.isEmpty()) {
                response.setStatus(HttpStatus.CONFLICT.value());
                model.addAttribute("unseen", unseen);
                return edited(model, taskDetails, preparedForm, typed, List.of(), locale);
            }
            Optional<Confirmation> question = confirmations.pending(id, subject(taskDetails), preparedForm, typed);
            if (question.isPresent()) {
                model.addAttribute("confirmedAnswers", browser.values(preparedForm, data, initiative));
                return question.get().show(model);
            }
            if (!completeIfConfirmed(id, data, typed)) {
                model.addAttribute("doubts", UnconfirmedWarnings.texts());
                return edited(model, taskDetails, preparedForm, typed, List.of(), locale);
            }
        } catch (FormInvalid invalid) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return edited(model, taskPage.show(id), preparedForm, typed, invalid.fieldErrors(), locale);
        } catch (ProblemException refused) {
            boolean correctable = refused instanceof ModelFailure
                    || refused.status() == HttpStatus.UNSUPPORTED_MEDIA_TYPE
                    || refused.status() == HttpStatus.BAD_REQUEST;
            if (!correctable) {
                if (refused.status() != HttpStatus.CONFLICT
                        || !taskPage.show(id).state().workable()) {
                    throw refused;
                }
                AfterRequest.rememberRejection(refused);
            }
            response.setStatus(refused.status().value());
            model.addAttribute("refused", refused);
            saveDraft(id, preparedForm, typed);
            return edited(model, taskPage.show(id), preparedForm, typed, List.of(), locale);
        }
        return next(id, flash);
    }

    /** The ordinary submit button does not confirm plausibility warnings. Only the button next to them does. */
    private boolean completeIfConfirmed(String id, ObjectNode data, MultiValueMap<String, String> typed) {
        Map<String, List<String>> answer = "anyway".equals(typed.getFirst(HtmlFormDecoder.ACTION)) ? typed : Map.of();
        transaction.executeWithoutResult(status -> {
            complete.execute(id, data);
            if (!UnconfirmedWarnings.areConfirmed(answer)) {
                status.setRollbackOnly();
            }
        });
        return UnconfirmedWarnings.areConfirmed(answer);
    }

    /** Stores the input as a draft until it is accepted, so that a user who leaves the page after a rejection loses nothing. */
    private ObjectNode saveDraft(String id, PreparedForm preparedForm, MultiValueMap<String, String> typed) {
        ObjectNode data = browser.decode(preparedForm.schema(), typed, preparedForm.initial());
        Idempotency.prepare(() -> handle.saveTypedDraft(id, data));
        return data;
    }

    private String edited(
            Model model,
            TaskPage.TaskDetails taskDetails,
            PreparedForm preparedForm,
            MultiValueMap<String, String> typed,
            List<FieldError> errors,
            Locale locale) {
        ObjectNode data = HtmlFormDecoder.edit(preparedForm.schema(), typed, preparedForm.initial());
        show(
                model,
                taskDetails,
                preparedForm,
                FormDataValidator.overlay(preparedForm.schema(), data, preparedForm.initial()),
                errors,
                locale);
        return "workflow/task";
    }

    /** Receives the draft that the page saves automatically. */
    @PostMapping("/tasks/{id}/draft")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    ResponseEntity<Void> draft(@PathVariable String id, @RequestParam MultiValueMap<String, String> params) {
        saveDraft(id, handle.form(id), TypedForm.plain(params));
        return ResponseEntity.noContent().build();
    }

    /** Re-renders the fields after an answer that others depend on has changed. */
    @PostMapping("/tasks/{id}/fields")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    String fields(
            @PathVariable String id, @RequestParam MultiValueMap<String, String> params, Model model, Locale locale) {
        TaskPage.TaskDetails taskDetails = taskPage.show(id);
        PreparedForm preparedForm = handle.form(id);
        edited(model, taskDetails, preparedForm, TypedForm.plain(params), List.of(), locale);
        return "form/fields :: fields(form=${form})";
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

    /**
     * Redirects to the user's next task for the same record, or else to the task list. A flash message says what others do
     * now.
     */
    private String next(String done, RedirectAttributes flash) {
        NextStepFinder.NextStep nextStep = nextStepFinder.after(done);
        flash.addFlashAttribute("notice", nextStep.said());
        flash.addFlashAttribute("noticeTone", "good");
        return nextStep.task() == null ? "redirect:/inbox" : "redirect:/tasks/" + nextStep.task();
    }

    private void show(
            Model model,
            TaskPage.TaskDetails taskDetails,
            PreparedForm preparedForm,
            ObjectNode data,
            List<FieldError> errors,
            Locale locale) {
        model.addAttribute("shown", taskDetails);
        model.addAttribute("form", browser.view(preparedForm, data, errors, initiative(taskDetails), locale));
    }

    private static @Nullable UUID initiative(TaskPage.TaskDetails taskDetails) {
        MyTasks.Named named = taskDetails.task().initiative();
        return named == null ? null : named.id();
    }

    private static @Nullable String subject(TaskPage.TaskDetails taskDetails) {
        MyTasks.Named named = taskDetails.task().project() == null
                ? taskDetails.task().initiative()
                : taskDetails.task().project();
        return named == null ? null : named.name();
    }
}
