package org.hito.dashboard.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.dashboard.calendar.CalendarItem.Kind;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.LaunchDates;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads calendar entries for milestones and launches: on the planned date, or on the day on which they were reached. */
@Component
class MilestoneCalendarItems {

    /**
     * Each half of the query starts from an index on its own date column. OFFSET sorts the approved milestones before
     * their permissions are checked, so the checks stop when the span is full.
     */
    private static final String DAYS =
            """
            SELECT m.* FROM %1$s CROSS JOIN LATERAL (
              (SELECT i.id AS initiative, i.name, m.phase, m.planned, NULL::timestamptz AS decided, i.status = 'ON_HOLD' AS on_hold
               FROM initiative_milestone_view m JOIN initiative_view i ON i.id = m.initiative
               WHERE m.status NOT IN ('APPROVED', 'APPROVED_WITH_CONDITIONS') AND m.planned BETWEEN span.first AND span.last
                 AND NOT m.brought_in AND i.status <> 'CLOSED' AND (:approved OR i.status <> 'ON_HOLD') AND %2$s
               ORDER BY m.planned, m.initiative LIMIT :most)
              UNION ALL
              (SELECT i.id, i.name, m.phase, m.planned, m.decided, false
               FROM (SELECT * FROM initiative_milestone_view
                     WHERE status IN ('APPROVED', 'APPROVED_WITH_CONDITIONS') AND decided >= span.begins AND decided < span.ends AND NOT brought_in
                     ORDER BY decided, initiative OFFSET 0) m
               JOIN initiative_view i ON i.id = m.initiative WHERE :approved AND %2$s
               ORDER BY m.decided, m.initiative LIMIT :most)) m
            """.formatted(CalendarQuery.SPANS, InitiativeAccess.SEES_ANY + " AND " + InitiativeAccess.SEEN);

    /** A launch is on its planned day until it has taken place. */
    private static final String LAUNCHES = """
            WITH launch AS MATERIALIZED (
              SELECT i.id AS initiative, i.name, coalesce(i.launched_on, l.planned) AS day, i.launched_on IS NOT NULL AS held,
                i.status = 'ON_HOLD' AS on_hold
              FROM initiative_view i JOIN (%s) l ON l.initiative = i.id
              WHERE CASE WHEN i.launched_on IS NULL THEN i.status <> 'CLOSED'
                ELSE i.launched_on >= (i.registered_at AT TIME ZONE :zone)::date END AND %s)
            SELECT l.* FROM %s CROSS JOIN LATERAL (
              SELECT * FROM launch WHERE day BETWEEN span.first AND span.last ORDER BY day, initiative LIMIT :most) l
            """.formatted(
                    LaunchDates.ALL, InitiativeAccess.SEES_ANY + " AND " + InitiativeAccess.SEEN, CalendarQuery.SPANS);

    record LaunchDay(UUID initiative, String name, LocalDate day, boolean held, boolean onHold) {}

    /** @param decided null while it is not approved */
    record Day(
            UUID initiative,
            String name,
            Phase phase,
            LocalDate planned,
            @Nullable Instant decided,
            boolean onHold) {}

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    MilestoneCalendarItems(JdbcClient jdbc, InitiativeAccess access, CommunityCalendar calendar, MessageSource texts) {
        this.jdbc = jdbc;
        this.access = access;
        this.calendar = calendar;
        this.texts = texts;
    }

    Stream<CalendarItem> of(CalendarQuery days) {
        return Stream.concat(find(days, true), launches(days));
    }

    Stream<CalendarItem> unapproved(CalendarQuery days) {
        return find(days, false);
    }

    private Stream<CalendarItem> find(CalendarQuery days, boolean includeApproved) {
        return days
                .bind(access.bind(jdbc.sql(DAYS)), calendar)
                .param("approved", includeApproved)
                .query(Rows.of(Day.class))
                .list()
                .stream()
                .map(this::toEntry);
    }

    private Stream<CalendarItem> launches(CalendarQuery days) {

        return days
                .bind(access.bind(jdbc.sql(LAUNCHES)), calendar)
                .param("zone", calendar.zone().getId())
                .query(Rows.of(LaunchDay.class))
                .list()
                .stream()
                .map(it -> new CalendarItem(
                        Kind.LAUNCH,
                        "launch-" + it.initiative(),
                        it.day(),
                        null,
                        null,
                        it.name(),
                        "/initiatives/" + it.initiative(),
                        it.held(),
                        null,
                        it.onHold()));
    }

    private CalendarItem toEntry(Day it) {
        return new CalendarItem(
                Kind.MILESTONE,
                "milestone-" + it.initiative() + "-" + it.phase(),
                it.decided() == null ? it.planned() : calendar.dayOf(it.decided()),
                null,
                null,
                texts.getMessage(
                                "platform.milestone",
                                new Object[] {it.phase().number()},
                                LocaleContextHolder.getLocale())
                        + ": " + it.name(),
                "/initiatives/" + it.initiative(),
                it.decided() != null,
                null,
                it.onHold());
    }
}
