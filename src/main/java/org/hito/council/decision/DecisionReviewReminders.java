package org.hito.council.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Notifies the body's chair and the initiative's director, once per review date, that a decision is due for review. */
@Component
class DecisionReviewReminders {

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;
    private final InAppNotifications inAppNotifications;
    private final DecisionAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final JobItems items;

    DecisionReviewReminders(
            JdbcClient jdbc,
            CommunityCalendar calendar,
            InAppNotifications inAppNotifications,
            DecisionAuditWriter auditLog,
            ApplicationEventPublisher events,
            JobItems items) {
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.events = events;
        this.items = items;
    }

    /** Sends the due notifications. A second instance finds that they have been sent. */
    @Scheduled(initialDelayString = "1m", fixedDelayString = "1h")
    public void sendReminders() {
        List<ReviewDue> due =
                jdbc.sql("""
                        SELECT r.id AS round, i.title, i.body, i.initiative, w.due, w.grounds
                        FROM council_review w JOIN council_round r ON r.id = w.round JOIN council_item i ON i.id = r.item
                        WHERE w.due <= ? AND w.told IS DISTINCT FROM w.due
                          AND NOT EXISTS (SELECT 1 FROM council_item o JOIN council_round x ON x.item = o.id
                                          WHERE o.supersedes = i.id AND x.outcome IS NOT NULL)
                        """).param(calendar.today()).query(ReviewDue.class).list();
        items.forEach("decision-reviews", due, it -> new JobItem(it.round(), it.initiative()), it -> {
            if (claim(it)) {
                sendReminders(it);
            }
        });
    }

    private boolean claim(ReviewDue review) {
        return jdbc.sql(
                                "UPDATE council_review SET told = due WHERE round = ? AND due = ? AND told IS DISTINCT FROM due")
                        .params(review.round(), review.due())
                        .update()
                > 0;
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
