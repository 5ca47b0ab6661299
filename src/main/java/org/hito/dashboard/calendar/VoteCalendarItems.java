package org.hito.dashboard.calendar;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.dashboard.calendar.CalendarItem.Kind;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads calendar entries for the deadlines of written votes and for the review dates of decisions. */
@Component
class VoteCalendarItems {

    private static final String VOTES =
            """
            SELECT found.* FROM %s CROSS JOIN LATERAL (
              SELECT r.id, r.deadline, i.title FROM council_round_view r JOIN council_item_view i ON i.id = r.item
              WHERE r.status = 'OPEN' AND NOT r.in_session AND r.deadline >= span.begins AND r.deadline < span.ends AND %s AND %s
              ORDER BY r.deadline, r.id LIMIT :most) found
            """.formatted(CalendarQuery.SPANS, ItemVisibilitySql.ANY, ItemVisibilitySql.visibleCondition("r.id", ""));

    private static final String REVIEWS =
            """
            SELECT found.* FROM %s CROSS JOIN LATERAL (
              SELECT r.id, w.due, i.title FROM council_review_view w JOIN council_round_view r ON r.id = w.round JOIN council_item_view i ON i.id = r.item
              WHERE r.status = 'CLOSED' AND w.due BETWEEN span.first AND span.last AND %s AND %s
              ORDER BY w.due, r.id LIMIT :most) found
            """.formatted(CalendarQuery.SPANS, ItemVisibilitySql.ANY, ItemVisibilitySql.visibleCondition("r.id", ""));

    record Vote(UUID id, Instant deadline, String title) {}

    record Review(UUID id, LocalDate due, String title) {}

    private final JdbcClient jdbc;
    private final ItemVisibilitySql visibility;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;

    VoteCalendarItems(JdbcClient jdbc, ItemVisibilitySql visibility, ItemTitles titles, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.visibility = visibility;
        this.titles = titles;
        this.calendar = calendar;
    }

    /** Only written votes. A vote at a session is covered by the session's entry. */
    Stream<CalendarItem> votes(CalendarQuery days) {
        return days.bind(visibility.bind(jdbc.sql(VOTES)), calendar).query(Rows.of(Vote.class)).list().stream()
                .map(it -> new CalendarItem(
                        Kind.VOTE,
                        it.id().toString(),
                        calendar.dayOf(it.deadline()),
                        it.deadline(),
                        null,
                        titles.say(it.title()),
                        "/rounds/" + it.id(),
                        false));
    }

    Stream<CalendarItem> reviews(CalendarQuery days) {
        return days.bind(visibility.bind(jdbc.sql(REVIEWS)), calendar).query(Rows.of(Review.class)).list().stream()
                .map(it -> new CalendarItem(
                        Kind.REVIEW,
                        "review-" + it.id(),
                        it.due(),
                        null,
                        null,
                        titles.say(it.title()),
                        "/decisions/" + it.id(),
                        false));
    }
}
