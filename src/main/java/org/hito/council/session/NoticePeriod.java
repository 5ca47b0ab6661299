package org.hito.council.session;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.WorkingDays;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The whole working days that the rule of a body leaves between convening a session and holding it; neither day is one of them. Where
 * it asks for none, a session may be held on the day on which it is convened.
 */
@Component
public class NoticePeriod {

    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final Moments moments;
    private final Clock clock;

    NoticePeriod(WorkingDays days, CommunityCalendar calendar, Moments moments, Clock clock) {
        this.days = days;
        this.calendar = calendar;
        this.moments = moments;
        this.clock = clock;
    }

    /**
     * Leave to call the body to that day: late for the rule only where it lets the chair shorten the notice, and never to a day that
     * is over.
     *
     * @param chairs the acting person holds the chair
     */
    public Permission permission(CouncilRule rule, Instant planned, boolean chairs) {
        boolean late = isLate(rule, planned);
        return Permission.granted()
                .unless(
                        calendar.dayOf(planned).isBefore(calendar.today()),
                        () -> StateMoved.slip("problem.session-past"))
                .unless(
                        late && !rule.shortNotice(),
                        () -> new StateMoved("problem.notice-period", moments.day(earliest(rule))))
                .unless(late && !chairs, () -> new NotAllowed("problem.short-notice-chair"));
    }

    /** The same, with the grounds that a shorter notice takes. */
    public void mustBeKept(CouncilRule rule, Instant planned, boolean chairs, @Nullable String urgency) {
        permission(rule, planned, chairs)
                .unless(
                        isLate(rule, planned) && (urgency == null || urgency.isBlank()),
                        () -> new StateMoved("problem.short-notice-grounds", moments.day(earliest(rule))))
                .require();
    }

    public boolean isLate(CouncilRule rule, Instant planned) {
        return calendar.dayOf(planned).isBefore(earliest(rule));
    }

    /** The first day on which a session that is convened now may be held, be it a working one or not. */
    public LocalDate earliest(CouncilRule rule) {
        Instant now = clock.instant();
        return rule.noticeDays() == 0
                ? calendar.dayOf(now)
                : calendar.dayOf(days.endOfWorkingDay(rule.noticeDays(), now)).plusDays(1);
    }

    /** The first working day on which it may, for whoever names none. */
    public LocalDate firstDay(CouncilRule rule) {
        return calendar.dayOf(days.endOfDayFrom(calendar.startOf(earliest(rule))));
    }
}
