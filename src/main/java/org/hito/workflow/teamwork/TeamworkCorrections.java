package org.hito.workflow.teamwork;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** The rules and the side effects of correcting and annulling to-dos and comments. */
@Component
public class TeamworkCorrections {

    private final Todos todos;
    private final TodoTable table;
    private final TeamComments comments;
    private final TeamCommentTable commentTable;
    private final Colleagues colleagues;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;

    TeamworkCorrections(
            Todos todos,
            TodoTable table,
            TeamComments comments,
            TeamCommentTable commentTable,
            Colleagues colleagues,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser) {
        this.todos = todos;
        this.table = table;
        this.comments = comments;
        this.commentTable = commentTable;
        this.colleagues = colleagues;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
    }

    public Permission todoPermission(UUID todo) {
        return todos.permission(todos.get(todo.toString()));
    }

    public Permission todoCorrection(UUID todo) {
        return Todos.permissionToEdit(todos.get(todo.toString()));
    }

    public FormPrefill todoOptions(UUID initiative) {
        return new FormPrefill(null, todos.formOptions(initiative));
    }

    /** Withdraws the notifications of a to-do that was annulled or reassigned, and notifies a new assignee. */
    public void todoChanged(UUID id, UUID formerAssignee) {
        Optional<Todo> todo = table.find(id);
        if (todo.filter(it -> it.assignee().equals(formerAssignee)).isEmpty()) {
            inAppNotifications.withdraw("/todos/" + id);
            todo.filter(it -> !it.done())
                    .ifPresent(it -> colleagues.send(
                            "todo.assigned", it.initiative(), Set.of(it.assignee()), it.title(), it.path()));
        }
    }

    public Permission commentAnnulment(UUID initiative, UUID author) {
        return colleagues
                .permission(initiative)
                .unless(!comments.mayAnnul(initiative, author), () -> new NotAllowed("problem.comment-not-yours"));
    }

    /** Nobody changes what another person has written. */
    public Permission commentCorrection(UUID author) {
        return Permission.granted()
                .unless(!author.equals(currentUser.person()), () -> new NotAllowed("problem.comment-not-yours"));
    }

    /** Withdraws the notifications of a conversation whose last comment was annulled. */
    public void commentChanged(String kind, UUID subject) {
        if (commentTable.about(subject, null, 1).items().isEmpty()) {
            inAppNotifications.withdraw(CommentSubject.thread(kind, subject));
        }
    }
}
