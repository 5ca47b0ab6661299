package org.hito.council.minutes;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.workflow.task.Notices;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Chair or secretary ask for comments until a day; another day takes the place of the first. Until it is over nobody approves. */
@Component
public class ShareDraft {

    private final DraftDesk desk;
    private final CommentTable table;
    private final DraftReaders readers;
    private final DraftTrail trail;
    private final MinutesAccess access;
    private final Notices notices;
    private final ApplicationEventPublisher events;
    private final CommunityCalendar calendar;
    private final CurrentActor currentActor;
    private final Clock clock;

    ShareDraft(
            DraftDesk desk,
            CommentTable table,
            DraftReaders readers,
            DraftTrail trail,
            MinutesAccess access,
            Notices notices,
            ApplicationEventPublisher events,
            CommunityCalendar calendar,
            CurrentActor currentActor,
            Clock clock) {
        this.desk = desk;
        this.table = table;
        this.readers = readers;
        this.trail = trail;
        this.access = access;
        this.notices = notices;
        this.events = events;
        this.calendar = calendar;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    Permission permission(Minutes minutes, MinutesStanding standing) {
        return desk.permission(minutes, standing);
    }

    /** @param until today or later */
    @Transactional
    public void execute(UUID id, LocalDate until) {
        Minutes minutes = access.lock(id);
        permission(minutes, access.standing(minutes)).require();
        table.share(new Sharing(id, until, currentActor.person(), clock.instant()));
        trail.shared(minutes, until);
        List<String> keys = readers.of(minutes).stream()
                .filter(it -> !it.equals(currentActor.person()))
                .map(it -> Notices.key("owner", it))
                .sorted()
                .toList();
        notices.putLatest(
                keys,
                "council.minutes-shared",
                Map.of(
                        "number",
                        String.valueOf(minutes.number()),
                        "body",
                        minutes.spanish().body(),
                        "until",
                        until.toString()),
                "/minutes/" + id + "/draft",
                calendar.endOf(until));
        events.publishEvent(new DraftShared(id, until));
    }
}
