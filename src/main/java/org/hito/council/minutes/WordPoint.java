package org.hito.council.minutes;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Chair or secretary say what was discussed at a point and agreed to be done, and what the minutes call it. */
@Component
public class WordPoint {

    private final DraftDesk desk;
    private final DraftTable table;
    private final MinutesAccess access;
    private final AgreeTasks agree;
    private final People people;
    private final CurrentActor currentActor;
    private final Clock clock;

    WordPoint(
            DraftDesk desk,
            DraftTable table,
            MinutesAccess access,
            AgreeTasks agree,
            People people,
            CurrentActor currentActor,
            Clock clock) {
        this.desk = desk;
        this.table = table;
        this.access = access;
        this.agree = agree;
        this.people = people;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    Permission permission(Minutes minutes, MinutesStanding standing) {
        return desk.permission(minutes, standing);
    }

    /**
     * @param over the wording that the writer had read, or null for none: another's words are not written over unread
     * @param tasks all that was agreed at the point to be done
     */
    @Transactional
    public void execute(UUID id, @Nullable UUID over, String title, String discussed, List<Agreed> tasks) {
        Minutes minutes = access.lock(desk.seen(id).minutes());
        permission(minutes, access.standing(minutes)).require();
        DraftPoint point = desk.seen(id);
        DraftPoint.Wording last = point.wording();
        if (last != null && !last.id().equals(over)) {
            throw StateMoved.slip("problem.point-worded-meanwhile", name(last.by()));
        }
        boolean agreed = agree.execute(minutes, point.number(), tasks);
        boolean same = title.equals(desk.title(point)) && discussed.equals(last == null ? "" : last.discussed());
        if (!agreed && same && !commented(point)) {
            return;
        }
        table.word(
                id,
                new DraftPoint.Wording(
                        UUID.randomUUID(),
                        last == null ? 1 : last.ordinal() + 1,
                        title,
                        discussed,
                        currentActor.person(),
                        clock.instant()));
        desk.follow(
                minutes,
                RewordMinutes.Change.WORDED,
                Map.of("point", point.number(), "title", title, "text", discussed));
    }

    /** Whoever leaves the words as they are has attended to the comments all the same. */
    private boolean commented(DraftPoint point) {
        return desk.comments(point.minutes()).stream()
                .anyMatch(it -> it.point().equals(point.id()) && !it.answered(point));
    }

    private String name(UUID person) {
        return people.find(person).map(PersonView::displayName).orElse(Objects.toString(person));
    }
}
