package org.hito.workflow.task.step;

import java.util.Optional;
import org.hito.audit.ChangeLog;
import org.hito.audit.LastChanges;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * The rule that people send a reminder about one thing at most once a day, by the community's calendar. It reads the audit log,
 * so the caller must lock that thing before it checks, and log the reminder in the same transaction.
 */
@Component
public class DailyReminderLimit {
    private final LastChanges changes;
    private final DateFormatter dateFormatter;
    private final CommunityCalendar calendar;

    DailyReminderLimit(LastChanges changes, DateFormatter dateFormatter, CommunityCalendar calendar) {
        this.changes = changes;
        this.dateFormatter = dateFormatter;
        this.calendar = calendar;
    }

    /** @param reminders the audit entries of the reminders about one thing */
    public Optional<LastChanges.LastChange> last(ChangeLog reminders) {
        return changes.of(reminders);
    }

    public Permission permission(ChangeLog reminders) {
        return Permission.granted()
                .unless(
                        changes.since(reminders, calendar.startOf(calendar.today())),
                        it -> StateConflict.harmless("problem.reminded-today", it.by(), dateFormatter.moment(it.at())));
    }
}
