package org.hito.workflow.teamwork.web;

import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.form.FormInvalid;
import org.hito.initiative.document.UploadDocument;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.BadInput;
import org.hito.platform.InvalidData;
import org.hito.platform.RequestCache;
import org.hito.platform.StateConflict;
import org.hito.platform.TooLarge;
import org.hito.platform.file.WrongFileType;
import org.hito.workflow.teamwork.AddComment;
import org.hito.workflow.teamwork.CommentSubject;
import org.hito.workflow.teamwork.TeamComments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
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

    /** A rejected comment, which is shown again as it was typed. Its accepted files stay attached. */
    record Draft(
            @Nullable String text, List<String> mentions, List<DocumentView> files, List<InvalidData.Error> errors) {}

    private final TeamComments comments;
    private final AddComment addComment;
    private final Commands commands;
    private final UploadDocument uploads;
    private final Documents documents;
    private final InitiativeFrames frames;
    private final MessageSource messages;

    ConversationPages(
            TeamComments comments,
            AddComment addComment,
            Commands commands,
            UploadDocument uploads,
            Documents documents,
            InitiativeFrames frames,
            MessageSource messages) {
        this.comments = comments;
        this.addComment = addComment;
        this.commands = commands;
        this.uploads = uploads;
        this.documents = documents;
        this.frames = frames;
        this.messages = messages;
    }

    @GetMapping
    String thread(
            @PathVariable String kind,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        return show(comments.subject(kind, id), after, model);
    }

    /** @param back the page of the record, if the comment was written there */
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
        List<String> mentions = Objects.requireNonNullElse(sent.mentions(), List.of());
        List<String> files = new ArrayList<>(Objects.requireNonNullElse(sent.files(), List.of()));
        List<InvalidData.Error> errors = attachment == null ? List.of() : upload(subject, attachment, files);
        if (errors.isEmpty()) {
            try {
                commands.run(
                        AddComment.class,
                        Target.of(subject.id()).with("kind", kind),
                        new AddComment.TeamCommentInput(sent.text(), mentions, files));
                boolean recordPage = back.matches("/\\w[\\w/-]*/" + subject.id());
                return new Redirect(recordPage ? back + "#team-comments" : subject.thread(), Map.of())
                        .notice("comment.added", "good")
                        .send(flash);
            } catch (FormInvalid invalid) {
                errors = invalid.errors();
            }
        }
        response.setStatus(HttpStatus.UNPROCESSABLE_CONTENT.value());
        model.addAttribute(
                "draft", new Draft(sent.text(), mentions, documents.views(subject.initiative(), files), errors));
        model.addAttribute("back", back);
        return RequestCache.during(() -> show(subject, null, model));
    }

    /** Stores a chosen file and adds its id to the list, or returns why it was rejected. */
    private List<InvalidData.Error> upload(CommentSubject subject, MultipartFile file, List<String> ids) {
        String name = file.getOriginalFilename();
        if (name == null || name.isEmpty()) {
            return List.of();
        }
        addComment.permission(subject).require();
        try {
            ids.add(uploads.stream(subject.initiative(), name, file, null).id().toString());
            return List.of();
        } catch (WrongFileType | BadInput | TooLarge | StateConflict rejected) {
            String reason =
                    messages.getMessage(rejected.messageKey(), rejected.args(), LocaleContextHolder.getLocale());
            return List.of(new InvalidData.Error("files", "document", reason));
        }
    }

    private String show(CommentSubject subject, @Nullable String after, Model model) {
        model.addAttribute("subject", subject);
        model.addAttribute("initiative", frames.of(subject.initiative()));
        model.addAttribute("conversation", comments.conversation(subject, after));
        return "workflow/thread";
    }
}
