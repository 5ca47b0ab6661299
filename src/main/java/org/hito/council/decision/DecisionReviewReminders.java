package org.hito.council.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.TeamRole;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Notifies the body's chair and the initiative's director, once per review date, that a decision is due for review. */
@Component
class DecisionReviewReminders {

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final InAppNotifications inAppNotifications;
    private final DecisionAuditWriter auditLog;
    private final ApplicationEventPublisher events;

    DecisionReviewReminders(
            JdbcClient jdbc,
            CommunityCalendar calendar,
            InAppNotifications inAppNotifications,
            DecisionAuditWriter auditLog,
            ApplicationEventPublisher events) {
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.events = events;
    }

    /** Sends the due notifications. A second node waits for the row locks and then finds the rows already notified. */
    @Transactional
    @Scheduled(initialDelayString = "1m", fixedDelayString = "1h")
    public void sendReminders() {
        jdbc.sql(
                        """
                        UPDATE council_review w SET told = w.due FROM council_round r JOIN council_item i ON i.id = r.item
                        WHERE r.id = w.round AND w.due <= ? AND w.told IS DISTINCT FROM w.due
                          AND NOT EXISTS (SELECT 1 FROM council_item o JOIN council_round x ON x.item = o.id
                            WHERE o.supersedes = i.id AND x.outcome IS NOT NULL)
                        RETURNING r.id AS round, i.title, i.body, i.initiative, w.due, w.grounds
                        """)
                .param(calendar.today())
                .query(ReviewDue.class)
                .list()
                .forEach(this::sendReminders);
    }

    /** Withdraws the notification after the last planned review. */
    void withdrawReminder(UUID round) {
        inAppNotifications.withdraw(path(round));
    }

    private static String path(UUID round) {
        return "/decisions/" + round;
    }

    private void sendReminders(ReviewDue review) {
        List<String> readers = new ArrayList<>(List.of(InAppNotifications.key("chair", review.body())));
        UUID initiative = review.initiative();
        if (initiative != null) {
            readers.add(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), initiative));
        }
        inAppNotifications.put(
                readers,
                "council.review-due",
                Map.of(
                        "title", review.title(),
                        "due", review.due().toString(),
                        "grounds", review.grounds(),
                        "path", path(review.round())),
                initiative);
        auditLog.due(review);
        events.publishEvent(review);
    }
}
