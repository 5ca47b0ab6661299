package org.hito.council.minutes;

import java.time.Clock;
import java.util.UUID;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Members say what is missing or wrong in a draft, as long as they are asked. */
@Component
public class CommentOnDraft {

    private final DraftDesk desk;
    private final CommentTable table;
    private final DraftReaders readers;
    private final DraftTrail trail;
    private final MinutesAccess access;
    private final Clock clock;

    CommentOnDraft(
            DraftDesk desk,
            CommentTable table,
            DraftReaders readers,
            DraftTrail trail,
            MinutesAccess access,
            Clock clock) {
        this.desk = desk;
        this.table = table;
        this.readers = readers;
        this.trail = trail;
        this.access = access;
        this.clock = clock;
    }

    Permission permission(Minutes minutes, MinutesStanding standing) {
        return Permission.granted()
                .unless(
                        minutes.status() != MinutesStatus.DRAFT,
                        () -> new StateMoved("problem.minutes-are." + minutes.status()))
                .unless(!desk.open(minutes), () -> new StateMoved("problem.minutes-not-in-comments"))
                .unless(
                        !readers.of(minutes).contains(standing.person()),
                        () -> new NotAllowed("problem.minutes-not-commented-by"));
    }

    @Transactional
    public void execute(UUID id, int number, String text) {
        Minutes minutes = access.lock(id);
        MinutesStanding standing = access.standing(minutes);
        permission(minutes, standing).require();
        DraftPoint point = desk.point(id, number);
        table.add(new DraftComment(point.id(), standing.person(), text, clock.instant()));
        trail.commented(minutes, number, text);
    }
}
