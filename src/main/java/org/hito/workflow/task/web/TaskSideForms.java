package org.hito.workflow.task.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.page.TaskPage.TaskDetails;
import org.hito.workflow.teamwork.AddComment.TeamCommentInput;
import org.hito.workflow.teamwork.CommentDraft;
import org.hito.workflow.teamwork.CommentForms;
import org.hito.workflow.teamwork.TeamComments;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The comment and the buttons beside a task's form. A browser sends only one form at a time, so they belong to the task's form:
 * each of their buttons saves the draft, and every other button keeps the comment without posting it.
 */
@Component
class TaskSideForms {

    private static final Set<String> BUTTONS = Set.of("comment", "quick-comment", "claim", "give-back");
    private static final String REDIRECT = "redirect:";

    /** @param button the pressed button if it is one of these, or else empty */
    record Side(TaskDetails task, String button, TeamCommentInput comment, @Nullable MultipartFile attachment) {

        boolean isPressed() {
            return !button.isEmpty();
        }

        private String page() {
            return "/tasks/" + task.task().id();
        }
    }

    private final HandleTask handle;
    private final TeamComments comments;
    private final CommentForms forms;

    TaskSideForms(HandleTask handle, TeamComments comments, CommentForms forms) {
        this.handle = handle;
        this.comments = comments;
        this.forms = forms;
    }

    /** Reads this part of a request. For the task's own form it leaves a request that saves the draft, without the comment's file. */
    Side take(
            TaskDetails task,
            MultiValueMap<String, String> typed,
            MultiValueMap<String, MultipartFile> files,
            Model model) {
        String pressed = Optional.ofNullable(typed.getFirst(HtmlFormDecoder.ACTION))
                .filter(BUTTONS::contains)
                .orElse("");
        if (!pressed.isEmpty()) {
            typed.set(HtmlFormDecoder.ACTION, "draft");
        }
        TeamCommentInput comment = new TeamCommentInput(
                typed.getFirst("_comment.text"), typed.get("_comment.mentions"), typed.get("_comment.files"));
        MultipartFile attachment = files.getFirst("_comment.attachment");
        files.remove("_comment.attachment");
        UUID initiative = TaskFormView.initiative(task);
        if (initiative != null) {
            CommentDraft unsent = forms.unsent(initiative, comment, attachment);
            model.addAttribute(CommentForms.DRAFT, unsent.isEmpty() ? null : unsent);
        }
        return new Side(task, pressed, comment, attachment);
    }

    /** Does what the pressed button asks for. Returns the next page, or nothing if the comment is rejected. */
    Optional<String> press(Side side, HttpServletResponse response, Model model, RedirectAttributes flash) {
        String id = side.task.task().id();
        if (side.button.equals("claim")) {
            handle.claim(id);
            return Optional.of(REDIRECT + side.page());
        }
        if (side.button.equals("give-back")) {
            handle.release(id);
            flash.addFlashAttribute("notice", "inbox.given-back");
            return Optional.of(REDIRECT + "/inbox");
        }
        boolean quick = side.button.equals("quick-comment");
        TeamCommentInput comment =
                quick ? new TeamCommentInput(side.task.quickComment(), List.of(), List.of()) : side.comment;
        Optional<CommentDraft> rejected =
                forms.post(comments.subject("tasks", id), comment, quick ? null : side.attachment);
        if (!quick) {
            model.addAttribute(CommentForms.DRAFT, rejected.orElse(null));
        }
        if (rejected.isPresent()) {
            response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
            return Optional.empty();
        }
        flash.addFlashAttribute("notice", "comment.added");
        return Optional.of(REDIRECT + side.page() + "#team-comments");
    }

    /** Takes an unsent comment along a redirect. If that leaves the task, the page of its comments comes first. */
    String keepComment(Side side, String view, Model model, RedirectAttributes flash) {
        Object unsent = model.getAttribute(CommentForms.DRAFT);
        if (unsent == null || !view.startsWith(REDIRECT)) {
            return view;
        }
        flash.addFlashAttribute(CommentForms.DRAFT, unsent);
        if (view.startsWith(REDIRECT + side.page())) {
            return view;
        }
        flash.addFlashAttribute("back", view.substring(REDIRECT.length()));
        return REDIRECT + "/comments" + side.page();
    }
}
