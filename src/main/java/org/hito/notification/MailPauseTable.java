package org.hito.notification;

import java.sql.Timestamp;
import java.time.Instant;
import org.hito.notification.smtp.FailureReason;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the pause of the whole mail queue, which all instances share. */
@Component
class MailPauseTable {

    private final JdbcClient jdbc;

    MailPauseTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The number of attempts that have failed in a row, or 0 if the queue is not paused. */
    int failures() {
        return jdbc.sql("SELECT coalesce(max(failures), 0) FROM notification_pause")
                .query(Integer.class)
                .single();
    }

    void save(int failures, FailureReason reason, Instant nextTry) {
        jdbc.sql("""
                        INSERT INTO notification_pause (failures, reason, next_try) VALUES (?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET failures = excluded.failures, reason = excluded.reason, next_try = excluded.next_try
                        """).params(failures, reason.name(), Timestamp.from(nextTry)).update();
    }

    /** Claims the next attempt if it is due, so that no other caller gets one before the given time. */
    boolean claimAttempt(Instant now, Instant until) {
        return jdbc.sql("UPDATE notification_pause SET next_try = ? WHERE next_try <= ?")
                        .params(Timestamp.from(until), Timestamp.from(now))
                        .update()
                > 0;
    }

    /** Makes the next attempt due now. If that attempt fails, the pause goes on growing. */
    void retry(Instant now) {
        jdbc.sql("UPDATE notification_pause SET next_try = ?")
                .param(Timestamp.from(now))
                .update();
    }

    void end() {
        jdbc.sql("DELETE FROM notification_pause").update();
    }
}
