package org.hito.workflow.teamwork.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Optional;
import org.hito.command.Redirect;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.RequestCache;
import org.hito.workflow.teamwork.AddComment;
import org.hito.workflow.teamwork.CommentDraft;
import org.hito.workflow.teamwork.CommentForms;
import org.hito.workflow.teamwork.CommentSubject;
import org.hito.workflow.teamwork.TeamComments;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Receives the form for a new team comment, and shows all comments on one record. That page also serves team members
 * who cannot open the record itself.
 */
@Controller
@RequestMapping("/comments/{kind}/{id}")
class ConversationPages {

    private final TeamComments comments;
    private final CommentForms forms;
    private final InitiativeFrames frames;

    ConversationPages(TeamComments comments, CommentForms forms, InitiativeFrames frames) {
        this.comments = comments;
        this.forms = forms;
        this.frames = frames;
    }

    @GetMapping
    String thread(
            @PathVariable String kind,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        return show(comments.subject(kind, id), after, model);
    }

    /** @param back the page of the record if the comment was written there, or the page to which its writer was going */
    @PostMapping
    String add(
            @PathVariable String kind,
            @PathVariable String id,
            @ModelAttribute AddComment.TeamCommentInput sent,
            @RequestParam(required = false) @Nullable MultipartFile attachment,
            @RequestParam(defaultValue = "") String back,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        CommentSubject subject = comments.subject(kind, id);
        Optional<CommentDraft> rejected = forms.post(subject, sent, attachment);
        if (rejected.isEmpty()) {
            String page = back.endsWith("/" + subject.id()) ? back + "#team-comments" : back;
            return new Redirect(back.matches("/\\w[\\w/-]*") ? page : subject.thread(), Map.of())
                    .notice("comment.added", "good")
                    .send(flash);
        }
        response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
        model.addAttribute(CommentForms.DRAFT, rejected.get());
        model.addAttribute("back", back);
        return RequestCache.during(() -> show(subject, null, model));
    }

    private String show(CommentSubject subject, @Nullable String after, Model model) {
        model.addAttribute("subject", subject);
        model.addAttribute("initiative", frames.of(subject.initiative()));
        model.addAttribute("conversation", comments.conversation(subject, after));
        return "workflow/thread";
    }
}
