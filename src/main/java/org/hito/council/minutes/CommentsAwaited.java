package org.hito.council.minutes;

import java.util.List;
import java.util.Map;
import org.hito.platform.CurrentActor;
import org.hito.workflow.task.AwaitedAct;
import org.hito.workflow.task.AwaitedActs;
import org.springframework.stereotype.Component;

/** Comments of others on a draft that wait for those who word it. */
@Component
class CommentsAwaited implements AwaitedActs {

    private final CommentTable table;
    private final MinutesList list;
    private final MinutesAccess access;
    private final DraftDesk desk;
    private final CurrentActor currentActor;

    CommentsAwaited(
            CommentTable table, MinutesList list, MinutesAccess access, DraftDesk desk, CurrentActor currentActor) {
        this.table = table;
        this.list = list;
        this.access = access;
        this.desk = desk;
        this.currentActor = currentActor;
    }

    @Override
    public List<AwaitedAct> mine() {
        return table.unanswered(currentActor.person()).stream()
                .flatMap(it -> list.find(it.minutes()).stream()
                        .filter(minutes ->
                                desk.permission(minutes, access.standing(minutes)).isGranted())
                        .map(minutes -> line(minutes, it.comments())))
                .toList();
    }

    private static AwaitedAct line(Minutes minutes, int comments) {
        return new AwaitedAct(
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
