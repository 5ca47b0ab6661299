package org.hito.council.session.agenda;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Checks the notice period of a session: the whole working days that the body's rule requires between convening and holding
 * it, counting neither day. If it requires none, a session may be held on the day on which it is convened.
 */
@Component
public class NoticePeriod {

    private final WorkingDays days;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;
    private final Clock clock;

    NoticePeriod(WorkingDays days, CommunityCalendar calendar, DateFormatter dateFormatter, Clock clock) {
        this.days = days;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
    }

    /**
     * Permission to convene a session for that day. Short notice is allowed only if the rule lets the chair shorten it, and
     * a past day never is.
     *
     * @param chairs the current user is the chair
     */
    public Permission permission(CouncilRule rule, Instant planned, boolean chairs) {
        boolean late = isLate(rule, planned);
        return Permission.granted()
                .unless(
                        calendar.dayOf(planned).isBefore(calendar.today()),
                        () -> StateConflict.harmless("problem.session-past"))
                .unless(
                        late && !rule.shortNotice(),
                        () -> new StateConflict("problem.notice-period", dateFormatter.day(earliest(rule))))
                .unless(late && !chairs, () -> new NotAllowed("problem.short-notice-chair"));
    }

    /** Enforces the same check, and requires a reason for short notice. */
    public void enforce(CouncilRule rule, Instant planned, boolean chairs, @Nullable String urgency) {
        permission(rule, planned, chairs)
                .unless(
                        isLate(rule, planned) && (urgency == null || urgency.isBlank()),
                        () -> new StateConflict("problem.short-notice-grounds", dateFormatter.day(earliest(rule))))
                .require();
    }

    public boolean isLate(CouncilRule rule, Instant planned) {
        return calendar.dayOf(planned).isBefore(earliest(rule));
    }

    /** The first day, working or not, on which a session convened now may be held. */
    public LocalDate earliest(CouncilRule rule) {
        Instant now = clock.instant();
        return rule.noticeDays() == 0
                ? calendar.dayOf(now)
                : calendar.dayOf(days.endOfWorkingDay(rule.noticeDays(), now)).plusDays(1);
    }

    /** The first such working day, which is the default date. */
    public LocalDate firstDay(CouncilRule rule) {
        return calendar.dayOf(days.endOfDayFrom(calendar.startOf(earliest(rule))));
    }
}
