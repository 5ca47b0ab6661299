package org.hito.council.minutes.draft;

import java.util.List;
import java.util.Map;
import org.hito.command.Commands;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.comment.CommentTable;
import org.hito.platform.CurrentUser;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Adds the unanswered comments on draft minutes to the pending work of the chair and secretary, who edit the draft. */
@Component
class CommentsPendingActions implements PendingActions {

    private final CommentTable table;
    private final MinutesList list;
    private final CurrentUser currentUser;
    private final MinutesContext.Loader contexts;
    private final Commands commands;

    CommentsPendingActions(
            CommentTable table,
            MinutesList list,
            CurrentUser currentUser,
            MinutesContext.Loader contexts,
            Commands commands) {
        this.table = table;
        this.list = list;
        this.currentUser = currentUser;
        this.contexts = contexts;
        this.commands = commands;
    }

    @Override
    public List<PendingAction> mine() {
        return table.unanswered(currentUser.person()).stream()
                .flatMap(it -> list.find(it.minutes()).stream()
                        .filter(minutes -> commands.permits(EditMinutesPoint.class, contexts.of(minutes)))
                        .map(minutes -> line(minutes, it.comments())))
                .toList();
    }

    private static PendingAction line(Minutes minutes, int comments) {
        return new PendingAction(
                "council.draft.comments-awaited",
                Map.of(
                        "comments",
                        String.valueOf(comments),
                        "number",
                        String.valueOf(minutes.number()),
                        "body",
                        minutes.spanish().body()),
                "/minutes/" + minutes.id() + "/draft");
    }
}
