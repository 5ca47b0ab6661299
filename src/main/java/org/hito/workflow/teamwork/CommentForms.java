package org.hito.workflow.teamwork;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.form.FormInvalid;
import org.hito.initiative.document.UploadDocument;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.InvalidData;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooLarge;
import org.hito.workflow.teamwork.AddComment.TeamCommentInput;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.multipart.MultipartFile;

/** Posts the comment of a page with its chosen file, or keeps it for the next page. */
@Component
public class CommentForms {

    /** The model attribute with the {@link CommentDraft} that a page shows in its comment form. */
    public static final String DRAFT = "commentDraft";

    private final AddComment addComment;
    private final Commands commands;
    private final UploadDocument uploads;
    private final Documents documents;
    private final MessageSource messages;

    CommentForms(
            AddComment addComment,
            Commands commands,
            UploadDocument uploads,
            Documents documents,
            MessageSource messages) {
        this.addComment = addComment;
        this.commands = commands;
        this.uploads = uploads;
        this.documents = documents;
        this.messages = messages;
    }

    /** Returns the comment with its errors if it is rejected. */
    public Optional<CommentDraft> post(
            CommentSubject subject, TeamCommentInput sent, @Nullable MultipartFile attachment) {
        List<String> files = new ArrayList<>(Objects.requireNonNullElse(sent.files(), List.of()));
        List<InvalidData.Error> errors = upload(subject, attachment, files);
        TeamCommentInput input = new TeamCommentInput(sent.text(), sent.mentions(), files);
        if (errors.isEmpty()) {
            try {
                commands.run(AddComment.class, Target.of(subject.id()).with("kind", subject.kind()), input);
                return Optional.empty();
            } catch (FormInvalid invalid) {
                errors = invalid.errors();
            }
        }
        return Optional.of(draft(subject.initiative(), input, "", errors));
    }

    /** The chosen file is not stored, because colleagues would find it among the initiative's documents. */
    public CommentDraft unsent(UUID initiative, TeamCommentInput typed, @Nullable MultipartFile attachment) {
        return draft(initiative, typed, nameOf(attachment), List.of());
    }

    private CommentDraft draft(
            UUID initiative, TeamCommentInput typed, String unsentFile, List<InvalidData.Error> errors) {
        List<String> ids = Objects.requireNonNullElse(typed.files(), List.of());
        List<DocumentView> files = ids.isEmpty() ? List.of() : documents.views(initiative, ids);
        return new CommentDraft(
                Objects.toString(typed.text(), ""),
                List.copyOf(Objects.requireNonNullElse(typed.mentions(), List.of())),
                files.stream()
                        .map(it -> new CommentDraft.Attachment(it.id().toString(), it.name()))
                        .toList(),
                unsentFile,
                errors);
    }

    private static String nameOf(@Nullable MultipartFile file) {
        return file == null ? "" : Objects.toString(file.getOriginalFilename(), "");
    }

    /** Stores a chosen file and adds its id to the list, or returns why it was rejected. */
    private List<InvalidData.Error> upload(CommentSubject subject, @Nullable MultipartFile file, List<String> ids) {
        String name = nameOf(file);
        if (file == null || name.isEmpty()) {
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
}
