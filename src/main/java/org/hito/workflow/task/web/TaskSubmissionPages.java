package org.hito.workflow.task.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.Confirmation;
import org.hito.command.NotACommand;
import org.hito.command.UnconfirmedWarnings;
import org.hito.form.FieldError;
import org.hito.form.FormInvalid;
import org.hito.form.HtmlFormDecoder;
import org.hito.platform.AfterRequest;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.form.TaskBrowserForm;
import org.hito.workflow.task.form.TaskDrafts;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.form.TypedForm;
import org.hito.workflow.task.page.NextStepFinder;
import org.hito.workflow.task.page.OutdatedTasks;
import org.hito.workflow.task.page.TaskConfirmations;
import org.hito.workflow.task.page.TaskContext;
import org.hito.workflow.task.page.TaskPage;
import org.hito.workflow.task.page.TaskPage.TaskDetails;
import org.hito.workflow.task.page.TaskSideForms;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import tools.jackson.databind.node.ObjectNode;

/** Handles every button of a task's form: completing the task, saving a draft, or editing the form, as by adding a row. */
@Controller
class TaskSubmissionPages {

    /** One request. Its parameters move on to the next base with each save. */
    private record Submission(
            String id,
            TaskDetails task,
            TaskDrafts.Opened opened,
            MultiValueMap<String, String> typed,
            TaskSideForms.Side side,
            HttpServletResponse response,
            Model model) {

        PreparedForm form() {
            return opened.form();
        }

        boolean pressed(String button) {
            return button.equals(typed.getFirst(HtmlFormDecoder.ACTION));
        }

        DraftInput input() {
            return TypedForm.of(form(), typed).draftInput();
        }
    }

    private final TaskPage taskPage;
    private final TaskDrafts drafts;
    private final TaskFormView view;
    private final PageCompletion completion;
    private final NextStepFinder nextStepFinder;
    private final TaskBrowserForm browser;
    private final TaskConfirmations confirmations;
    private final TaskContext context;
    private final OutdatedTasks outdated;
    private final TaskSideForms sideForms;

    TaskSubmissionPages(
            TaskPage taskPage,
            TaskDrafts drafts,
            TaskFormView view,
            PageCompletion completion,
            NextStepFinder nextStepFinder,
            TaskBrowserForm browser,
            TaskConfirmations confirmations,
            TaskContext context,
            OutdatedTasks outdated,
            TaskSideForms sideForms) {
        this.taskPage = taskPage;
        this.drafts = drafts;
        this.view = view;
        this.completion = completion;
        this.nextStepFinder = nextStepFinder;
        this.browser = browser;
        this.confirmations = confirmations;
        this.context = context;
        this.outdated = outdated;
        this.sideForms = sideForms;
    }

    @PostMapping("/tasks/{id}")
    @NotACommand(value = NotACommand.Reason.TASK, api = "POST /api/tasks/{id}/complete")
    String submit(
            @PathVariable String id,
            @RequestParam MultiValueMap<String, String> params,
            @RequestParam MultiValueMap<String, MultipartFile> files,
            @RequestParam(name = "_reviewed", required = false) @Nullable Instant reviewed,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        TaskDetails task = taskPage.show(id);
        MultiValueMap<String, String> typed = TypedForm.plain(params);
        MultiValueMap<String, MultipartFile> uploads = new LinkedMultiValueMap<>(files);
        TaskSideForms.Side side = sideForms.take(task, typed, uploads, model);
        try {
            Submission sent = new Submission(id, task, drafts.open(id), typed, side, response, model);
            return side.keepComment(handle(sent, uploads, reviewed, flash), model, flash);
        } catch (ProblemException refused) {
            TaskDetails now = taskPage.show(id);
            if (refused.status() != HttpStatus.CONFLICT || !now.state().isWithOthers()) {
                throw refused;
            }
            AfterRequest.rememberRejection(refused);
            response.setStatus(HttpStatus.CONFLICT.value());
            return view.late(now, typed, model);
        }
    }

    private String handle(
            Submission sent,
            MultiValueMap<String, MultipartFile> files,
            @Nullable Instant reviewed,
            RedirectAttributes flash) {
        try {
            boolean addedRows = browser.addUploads(sent.form(), sent.typed, files, TaskFormView.initiative(sent.task));
            if (addedRows || sent.side.isPressed()) {
                return saveWithoutCompleting(sent, addedRows, flash);
            }
            return HtmlFormDecoder.isEdit(sent.typed)
                    ? view.edited(sent.task, sent.opened, sent.typed, List.of(), sent.model)
                    : saveAndComplete(sent, reviewed, flash);
        } catch (FormInvalid invalid) {
            sent.response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return again(sent, invalid.fieldErrors());
        } catch (ProblemException refused) {
            boolean correctable = refused instanceof ModelFailure
                    || refused.status() == HttpStatus.UNSUPPORTED_MEDIA_TYPE
                    || refused.status() == HttpStatus.CONTENT_TOO_LARGE
                    || refused.status() == HttpStatus.BAD_REQUEST;
            if (!correctable) {
                if (refused.status() != HttpStatus.CONFLICT
                        || !taskPage.show(sent.id).state().workable()) {
                    throw refused;
                }
                AfterRequest.rememberRejection(refused);
            }
            sent.response.setStatus(refused.status().value());
            sent.model.addAttribute("refused", refused);
            save(sent, sent.input().savedAutomatically());
            return again(sent, List.of());
        }
    }

    private String saveWithoutCompleting(Submission sent, boolean addedRows, RedirectAttributes flash) {
        save(sent, sent.input().savedAutomatically());
        Optional<String> next =
                sent.side.isPressed() ? sent.side.press(sent.response, sent.model, flash) : Optional.empty();
        if (addedRows) {
            TaskBrowserForm.explainAddedRows(sent.typed, sent.model);
        }
        return next.filter(it -> !addedRows).orElseGet(() -> again(sent, List.of()));
    }

    /** The input is stored as a draft until it is accepted, so that a user who leaves after a rejection loses nothing. */
    private String saveAndComplete(Submission sent, @Nullable Instant reviewed, RedirectAttributes flash) {
        DraftInput input = sent.input();
        Merged saved = save(sent, input);
        if (sent.pressed("draft")) {
            if (saved.hasNews()) {
                return view.reviewed(taskPage.show(sent.id), sent.opened, saved, false, sent.model);
            }
            flash.addFlashAttribute("notice", "inbox.draft.saved");
            return "redirect:/tasks/" + sent.id;
        }
        if (saved.needsReview()) {
            return interrupt(sent, saved);
        }
        List<AnswerDifference> unseen = reviewed == null ? List.of() : context.changedSince(sent.id, reviewed);
        if (!unseen.isEmpty()) {
            sent.response.setStatus(HttpStatus.CONFLICT.value());
            sent.model.addAttribute("unseen", unseen);
            return again(sent, List.of());
        }
        String briefed = sent.typed.getFirst("_briefed");
        if (briefed != null && !briefed.equals(TaskFormView.briefingHash(sent.task, sent.form()))) {
            throw StateConflict.harmless("problem.briefing-changed");
        }
        var replacement = Idempotency.preparing(
                () -> outdated.replace(sent.id, sent.form().schema().id()));
        if (replacement.isPresent()) {
            flash.addFlashAttribute("notice", replacement.get().notice());
            flash.addFlashAttribute("noticeTone", "warm");
            return "redirect:" + replacement.get().path();
        }
        ObjectNode data = input.sent().data();
        Optional<Confirmation> question = confirmations.pending(sent.id, subject(sent.task), sent.form(), sent.typed);
        if (question.isPresent()) {
            UUID initiative = TaskFormView.initiative(sent.task);
            sent.model.addAttribute("confirmedAnswers", browser.values(sent.form(), data, initiative));
            return question.get().show(sent.model);
        }
        // The ordinary submit button does not confirm plausibility warnings. Only the button next to them does.
        Map<String, List<String>> confirmation = sent.pressed("anyway") ? sent.typed : Map.of();
        return switch (completion.attempt(sent.id, sent.form(), saved, data, confirmation)) {
            case COMPLETED -> next(sent.id, flash);
            case DRAFT_CHANGED -> interrupt(sent, save(sent, sent.input()));
            case UNCONFIRMED -> {
                sent.model.addAttribute("doubts", UnconfirmedWarnings.texts());
                yield again(sent, List.of());
            }
        };
    }

    private Merged save(Submission sent, DraftInput input) {
        Merged saved = Idempotency.preparing(() -> drafts.save(sent.id, sent.form(), input));
        saved.advance(sent.typed);
        return saved;
    }

    private String interrupt(Submission sent, Merged saved) {
        sent.response.setStatus(HttpStatus.CONFLICT.value());
        return view.reviewed(taskPage.show(sent.id), sent.opened, saved, true, sent.model);
    }

    private String again(Submission sent, List<FieldError> errors) {
        return view.edited(taskPage.show(sent.id), drafts.open(sent.id), sent.typed, errors, sent.model);
    }

    /**
     * Redirects to the user's next task for the same record, or else to the remaining work. A flash message says what others do
     * now.
     */
    private String next(String done, RedirectAttributes flash) {
        NextStepFinder.NextStep nextStep = nextStepFinder.after(done);
        flash.addFlashAttribute("notice", nextStep.said());
        flash.addFlashAttribute("noticeTone", "good");
        return "redirect:" + nextStep.path();
    }

    private static @Nullable String subject(TaskDetails task) {
        MyTasks.Named named = task.task().project() == null
                ? task.task().initiative()
                : task.task().project();
        return named == null ? null : named.name();
    }
}
