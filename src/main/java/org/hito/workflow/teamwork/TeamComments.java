package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.document.Documents;
import org.hito.initiative.RecordAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.list.SqlSource;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.stereotype.Component;

/** Reads comments for the team of an initiative and for auditors. Other users get "not found". */
@Component("teamComments")
public class TeamComments implements SubjectLoader<CommentSubject> {

    private static final String NOT_FOUND = "problem.conversation-not-found";
    private static final int LATEST = 10;

    private final List<Commentable> commentables;
    private final TeamCommentTable table;
    private final Colleagues colleagues;
    private final RecordAccess access;
    private final Team team;
    private final CurrentUser currentUser;
    private final Documents documents;
    private final MultipartProperties uploads;
    private final InitiativeLocks locks;

    TeamComments(
            List<Commentable> commentables,
            TeamCommentTable table,
            Colleagues colleagues,
            RecordAccess access,
            Team team,
            CurrentUser currentUser,
            Documents documents,
            MultipartProperties uploads,
            InitiativeLocks locks) {
        this.commentables = commentables;
        this.table = table;
        this.colleagues = colleagues;
        this.access = access;
        this.team = team;
        this.currentUser = currentUser;
        this.documents = documents;
        this.uploads = uploads;
        this.locks = locks;
    }

    public CommentSubject subject(String kind, String id) {
        UUID key = Ids.of(id, NOT_FOUND);
        return commentables.stream()
                .filter(it -> it.kind().equals(kind))
                .findFirst()
                .flatMap(it -> it.find(key))
                .or(() -> fromComments(kind, key))
                .filter(it -> colleagues.mayRead(it.initiative()))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    private Optional<CommentSubject> fromComments(String kind, UUID id) {
        return table.about(id, null, 1).items().stream()
                .filter(it -> it.subjectKind().equals(kind))
                .map(it -> new CommentSubject(kind, id, it.initiative(), it.subjectTitle(), null))
                .findFirst();
    }

    public PageOf<TeamComment> about(CommentSubject subject, @Nullable String after, int limit) {
        return table.about(subject.id(), after, limit);
    }

    public PageOf<TeamComment> in(UUID initiative, @Nullable String after, int limit) {
        access.requireRead(TeamworkRecords.COMMENTS, initiative);
        return table.in(initiative, after, limit);
    }

    /** For the list page, newest first. */
    public SqlSource<TeamComment> source(UUID initiative) {
        access.requireRead(TeamworkRecords.COMMENTS, initiative);
        return table.source(initiative);
    }

    /** Whether the current user may write comments in this initiative. */
    public boolean mayWrite(UUID initiative) {
        return colleagues.permission(initiative).isGranted();
    }

    public boolean isOwn(TeamComment comment) {
        return comment.author().equals(currentUser.person());
    }

    /** Whether the current user is the author of a comment or the director of its initiative. */
    public boolean mayAnnul(UUID initiative, UUID author) {
        UUID me = currentUser.person();
        return me.equals(author) || team.of(initiative).contains(new Team.Member(initiative, me, TeamRole.DIRECTOR));
    }

    /** For the page of a record that has already been loaded. Null if there is nothing to read or to do. */
    public @Nullable Conversation latest(String kind, UUID id, @Nullable UUID initiative) {
        if (initiative == null || !colleagues.mayRead(initiative)) {
            return null;
        }
        Conversation latest = conversation(CommentSubject.thread(kind, id), initiative, table.about(id, null, LATEST));
        return latest.comments().items().isEmpty() && !latest.mayComment() ? null : latest;
    }

    public Conversation conversation(CommentSubject subject, @Nullable String after) {
        return conversation(subject.thread(), subject.initiative(), about(subject, after, PageLimit.DEFAULT));
    }

    private Conversation conversation(String thread, UUID initiative, PageOf<TeamComment> comments) {
        List<String> files =
                comments.items().stream().flatMap(it -> it.files().stream()).toList();
        boolean mayComment = mayWrite(initiative);
        List<Colleague> others = mayComment
                ? colleagues.mentionable(initiative).stream()
                        .filter(it -> !it.id().equals(currentUser.person()))
                        .toList()
                : List.of();
        List<TeamComment> annullable = comments.items().stream()
                .filter(it -> mayComment && mayAnnul(it.initiative(), it.author()))
                .toList();
        return new Conversation(
                thread,
                comments,
                documents.views(initiative, files),
                mayComment,
                others,
                uploads.getMaxFileSize(),
                annullable.stream().filter(this::isOwn).map(TeamComment::id).collect(Collectors.toSet()),
                annullable.stream().map(TeamComment::id).collect(Collectors.toSet()));
    }

    @Override
    public CommentSubject find(Target target) {
        return subject(target.text("kind"), target.text("id"));
    }

    @Override
    public CommentSubject lock(Target target) {
        locks.lock(find(target).initiative());
        return find(target);
    }

    @Override
    public String page(CommentSubject subject) {
        return subject.thread();
    }
}
