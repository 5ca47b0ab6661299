package org.hito.workflow.teamwork;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.form.FieldError;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Adds a team member's comment to a record, such as a task or a project, and notifies the colleagues that it mentions.
 */
@CommandRoute(
        name = "add-comment",
        summary = "Comment on a record; kind is tasks, projects, actions or todos",
        page = "/comments/{kind}/{id}",
        status = HttpStatus.CREATED,
        customPage = true)
public class AddComment implements InputCommand<CommentSubject, AddComment.TeamCommentInput, TeamComment> {

    public static final int MAX_LENGTH = 2_000;

    private static final int MAX_FILES = 10;

    /**
     * @param mentions usernames of team members, in addition to those that follow an at sign in the text
     * @param files ids of documents of the initiative
     */
    public record TeamCommentInput(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String text,

            @Nullable List<String> mentions,
            @Nullable List<String> files) {}

    private final TeamCommentTable table;
    private final Colleagues colleagues;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final Documents documents;

    AddComment(
            TeamCommentTable table,
            Colleagues colleagues,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock,
            Documents documents) {
        this.table = table;
        this.colleagues = colleagues;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.documents = documents;
    }

    @Override
    public Permission permission(CommentSubject subject) {
        return colleagues.permission(subject.initiative());
    }

    @Override
    public TeamComment execute(CommentSubject subject, TeamCommentInput input, InputCheck check) {
        String text = check.text("text", input.text(), MAX_LENGTH);
        List<String> chosen = Objects.requireNonNullElse(input.mentions(), List.of());
        List<Colleague> team = colleagues.mentionable(subject.initiative());
        if (!team.stream().map(Colleague::username).toList().containsAll(chosen)) {
            check.add(FieldError.of("mentions", "option"));
        }
        Map<String, String> evidence = evidence(subject, Objects.requireNonNullElse(input.files(), List.of()), check);
        check.validate();
        Set<Colleague> named = Mentions.in(text, team);
        List<UUID> mentioned = team.stream()
                .filter(it -> chosen.contains(it.username()) || named.contains(it))
                .map(Colleague::id)
                .toList();
        TeamComment comment = table.add(
                subject, text, mentioned, List.copyOf(evidence.keySet()), currentUser.person(), clock.instant());
        auditLog.record(TeamworkRecords.COMMENTS
                .entry(WorkflowAuditEvents.TASK_COMMENT_ADDED, comment)
                .evidence(evidence));
        colleagues.send("comment.mentioned", subject.initiative(), mentioned, subject.title(), subject.thread());
        return comment;
    }

    /** The hashes of the attached files, by id. */
    private Map<String, String> evidence(CommentSubject subject, List<String> files, InputCheck check) {
        if (files.size() > MAX_FILES) {
            check.add(new FieldError(
                    "files", "max", Map.of("kind", "files", "limit", MAX_FILES, "actual", files.size())));
            return Map.of();
        }
        Map<String, String> hashes = documents.views(subject.initiative(), files).stream()
                .filter(it -> !it.withdrawn())
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::sha256));
        if (!hashes.keySet().containsAll(files)) {
            check.add(FieldError.of("files", "document"));
        }
        return hashes;
    }
}
