package org.hito.workflow.teamwork;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** A team member writes a comment. Mentioned colleagues are notified. */
@CommandRoute(
        name = "add-comment",
        summary = "Comment on a record; kind is tasks, projects, actions or todos",
        page = "/comments/{kind}/{id}",
        status = HttpStatus.CREATED,
        customPage = true)
public class AddComment implements InputCommand<CommentSubject, AddComment.TeamCommentInput, TeamComment> {

    public static final int MAX_LENGTH = 2_000;

    /** @param mentions usernames of team members, in addition to those that follow an at sign in the text */
    public record TeamCommentInput(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable String text, @Nullable List<String> mentions) {}

    private final TeamCommentTable table;
    private final Colleagues colleagues;
    private final Trail trail;
    private final CurrentActor actor;
    private final Clock clock;

    AddComment(TeamCommentTable table, Colleagues colleagues, Trail trail, CurrentActor actor, Clock clock) {
        this.table = table;
        this.colleagues = colleagues;
        this.trail = trail;
        this.actor = actor;
        this.clock = clock;
    }

    @Override
    public Permission permission(CommentSubject subject) {
        return colleagues.permission(subject.initiative());
    }

    @Override
    public TeamComment execute(CommentSubject subject, TeamCommentInput input, InputCheck check) {
        String text = check.text("text", input.text(), MAX_LENGTH);
        List<String> chosen = Objects.requireNonNullElse(input.mentions(), List.of());
        List<PersonView> team = colleagues.of(subject.initiative());
        if (!team.stream().map(PersonView::username).toList().containsAll(chosen)) {
            check.add(FieldError.of("mentions", "option"));
        }
        check.validate();
        List<UUID> mentioned = team.stream()
                .filter(it -> chosen.contains(it.username()) || mentions(text, it.username()))
                .map(PersonView::id)
                .toList();
        TeamComment comment = table.add(subject, text, mentioned, actor.person(), clock.instant());
        trail.record(TeamworkRecords.COMMENTS.entry(TeamworkRecords.COMMENTED, comment));
        colleagues.send("comment.mentioned", subject.initiative(), mentioned, subject.title(), subject.thread());
        return comment;
    }

    /** Neither an email address nor a longer username counts. */
    private static boolean mentions(String text, String username) {
        return Pattern.compile("(?iU)(?<!\\w)@" + Pattern.quote(username) + "(?![.@-]?\\w)")
                .matcher(text)
                .find();
    }
}
