package org.hito.initiative.schedule;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The planned day of a launch: the director's, or else 30 days after the third milestone. It is never before that milestone. */
@Component
public class LaunchDates {

    public static final int DAYS_AFTER_MILESTONE = 30;

    /**
     * Selects {@code initiative}, {@code planned} and {@code chosen}, which is the director's day or null. It needs the parameter
     * {@code zone}. An imported milestone counts from the day of the import.
     */
    public static final String ALL = """
            SELECT i.id AS initiative, greatest(coalesce(p.planned, third.day + %d), third.day) AS planned, p.planned AS chosen
            FROM initiative_view i LEFT JOIN initiative_launch_plan p ON p.initiative = i.id
            CROSS JOIN LATERAL (
              SELECT CASE WHEN m.status IN ('APPROVED', 'APPROVED_WITH_CONDITIONS')
                THEN (greatest(m.decided, i.registered_at) AT TIME ZONE :zone)::date ELSE m.planned END AS day
              FROM initiative_milestone_view m WHERE m.initiative = i.id AND m.phase = 'STRUCTURING') third
            """.formatted(DAYS_AFTER_MILESTONE);

    /** @param chosen the day that the director has set, or null */
    public record LaunchDate(
            UUID initiative, LocalDate planned, @Nullable LocalDate chosen) {

        /** Whether the launch no longer moves with the third milestone. */
        public boolean isFixed(Initiative of) {
            return chosen != null || of.milestone(Phase.STRUCTURING).status().approved();
        }
    }

    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    LaunchDates(JdbcClient jdbc, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    public LaunchDate of(UUID initiative) {
        return of(List.of(initiative)).getFirst();
    }

    public List<LaunchDate> of(Collection<UUID> initiatives) {
        return jdbc.sql(ALL + "WHERE i.id = ANY (:ids)")
                .param("zone", calendar.zone().getId())
                .param("ids", initiatives.toArray(UUID[]::new))
                .query(Rows.of(LaunchDate.class))
                .list();
    }

    /** @param day null to follow the third milestone again */
    public void choose(UUID initiative, @Nullable LocalDate day) {
        jdbc.sql("""
                INSERT INTO initiative_launch_plan (initiative, planned) VALUES (?, ?::date)
                ON CONFLICT (initiative) DO UPDATE SET planned = excluded.planned
                """).param(initiative).param(day).update();
    }
}
