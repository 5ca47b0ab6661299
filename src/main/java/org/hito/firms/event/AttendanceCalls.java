package org.hito.firms.event;

import java.util.UUID;
import org.hito.firms.question.FirmQuestions;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Ends the tasks to call a firm about its invitation, once the firm is checked in or the event's last day has passed. Until
 * then, the team may still call a firm that has not arrived.
 */
@Component
class AttendanceCalls {

    /** The processes of an initiative on hold are suspended, so its calls end after it resumes. */
    private static final String OBSOLETE = """
            SELECT q.id, q.initiative
            FROM business_question q JOIN encounter e ON e.id = q.encounter JOIN initiative_view i ON i.id = q.initiative
            WHERE q.about = 'INVITATION' AND q.contact IS NULL AND q.closed_at IS NULL AND i.status <> 'ON_HOLD'
              AND (e.last_day < ? OR EXISTS (
                SELECT 1 FROM encounter_guest g JOIN organisation_view o ON o.id = g.firm
                WHERE g.encounter = e.id AND g.came AND q.organisation IN (o.id, o.merged_into)))
            """;

    record Call(UUID id, UUID initiative) {}

    private final JdbcClient jdbc;
    private final FirmQuestions questions;
    private final CommunityCalendar calendar;
    private final JobItems items;

    AttendanceCalls(JdbcClient jdbc, FirmQuestions questions, CommunityCalendar calendar, JobItems items) {
        this.jdbc = jdbc;
        this.questions = questions;
        this.calendar = calendar;
        this.items = items;
    }

    /** The run at startup also ends the calls that earlier releases left open. */
    @OnTheHour
    void endObsolete() {
        items.forEach(
                "attendance-calls",
                jdbc.sql(OBSOLETE)
                        .param(calendar.today())
                        .query(Rows.of(Call.class))
                        .list(),
                it -> new JobItem(it.id(), it.initiative()),
                it -> end("q.id", it.id()));
    }

    /** The caller has locked the event. */
    void endAfterCheckIn(FirmEvent event) {
        end("q.encounter", event.id());
    }

    private void end(String column, UUID id) {
        jdbc.sql(OBSOLETE + " AND " + column + " = ?")
                .params(calendar.today(), id)
                .query(Rows.of(Call.class))
                .list()
                .forEach(it -> questions.cancel(it.id()));
    }
}
