package org.hito.workflow.teamwork.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.form.HtmlFormDecoder;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.page.TaskPage.TaskDetails;
import org.hito.workflow.task.page.TaskSideForms;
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

/** Posts or keeps the comment that is sent with a task's form, and claims or releases the task. */
@Component
class TaskCommentForms implements TaskSideForms {

    private static final Set<String> BUTTONS = Set.of("comment", "quick-comment", "claim", "give-back");
    private static final String REDIRECT = "redirect:";

    private final HandleTask handle;
    private final TeamComments comments;
    private final CommentForms forms;

    TaskCommentForms(HandleTask handle, TeamComments comments, CommentForms forms) {
        this.handle = handle;
        this.comments = comments;
        this.forms = forms;
    }

    @Override
    public Side take(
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
        MyTasks.Named initiative = task.task().initiative();
        if (initiative != null) {
            CommentDraft unsent = forms.unsent(initiative.id(), comment, attachment);
            model.addAttribute(CommentForms.DRAFT, unsent.isEmpty() ? null : unsent);
        }
        return new Sent(task, pressed, comment, attachment);
    }

    private final class Sent implements Side {

        private final String id;
        private final @Nullable String quickComment;
        private final String button;
        private final TeamCommentInput typed;
        private final @Nullable MultipartFile attachment;

        /** @param button empty unless it is one of {@link #BUTTONS} */
        Sent(TaskDetails task, String button, TeamCommentInput typed, @Nullable MultipartFile attachment) {
            this.id = task.task().id();
            this.quickComment = task.quickComment();
            this.button = button;
            this.typed = typed;
            this.attachment = attachment;
        }

        @Override
        public boolean isPressed() {
            return !button.isEmpty();
        }

        private String page() {
            return "/tasks/" + id;
        }

        @Override
        public Optional<String> press(HttpServletResponse response, Model model, RedirectAttributes flash) {
            if (button.equals("claim")) {
                handle.claim(id);
                return Optional.of(REDIRECT + page());
            }
            if (button.equals("give-back")) {
                handle.release(id);
                flash.addFlashAttribute("notice", "inbox.given-back");
                return Optional.of(REDIRECT + "/inbox");
            }
            boolean quick = button.equals("quick-comment");
            TeamCommentInput comment = quick ? new TeamCommentInput(quickComment, List.of(), List.of()) : typed;
            Optional<CommentDraft> rejected =
                    forms.post(comments.subject("tasks", id), comment, quick ? null : attachment);
            if (!quick) {
                model.addAttribute(CommentForms.DRAFT, rejected.orElse(null));
            }
            if (rejected.isPresent()) {
                response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
                return Optional.empty();
            }
            flash.addFlashAttribute("notice", "comment.added");
            return Optional.of(REDIRECT + page() + "#team-comments");
        }

        @Override
        public String keepComment(String view, Model model, RedirectAttributes flash) {
            Object unsent = model.getAttribute(CommentForms.DRAFT);
            if (unsent == null || !view.startsWith(REDIRECT)) {
                return view;
            }
            flash.addFlashAttribute(CommentForms.DRAFT, unsent);
            if (view.startsWith(REDIRECT + page())) {
                return view;
            }
            if (view.startsWith(REDIRECT + "/tasks/")) {
                // The usual notice would call the page of comments the next task.
                flash.addFlashAttribute("notice", "inbox.completed");
            }
            flash.addFlashAttribute("back", view.substring(REDIRECT.length()));
            return REDIRECT + "/comments" + page();
        }
    }
}
