package org.hito.council.minutes;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.Body;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists what an advisory council recommended, from the minutes that the current user may read. */
@Component
public class Recommendations {

    private static final String POINTS = """
            SELECT m.id AS minutes, m.number, m.about AS held_at, m.status, p.number AS point, w.title,
                   string_to_array(w.recommendations, chr(10)) AS recommendations,
                   EXISTS (SELECT 1 FROM council_minutes c WHERE c.corrects = m.id) AS corrected
            FROM council_minutes m JOIN council_draft_point p ON p.minutes = m.id
            JOIN LATERAL (SELECT title, recommendations FROM council_draft_wording
                          WHERE point = p.id ORDER BY ordinal DESC LIMIT 1) w ON w.recommendations <> ''
            WHERE m.body = :body AND (m.number < :number OR m.number = :number AND p.number > :point) AND %s
            ORDER BY m.number DESC, p.number LIMIT :rows
            """.formatted(MinutesList.READABLE);

    /**
     * The recommendations on one point of a session.
     *
     * @param number the number of the minutes
     * @param status the status of the minutes; the text of a draft can still change
     * @param corrected whether additional minutes correct these minutes
     */
    public record RecommendedPoint(
            UUID minutes,
            int number,
            Instant heldAt,
            MinutesStatus status,
            boolean corrected,
            int point,
            String title,
            List<String> recommendations) {}

    private final JdbcClient jdbc;
    private final MinutesList minutes;

    Recommendations(JdbcClient jdbc, MinutesList minutes) {
        this.jdbc = jdbc;
        this.minutes = minutes;
    }

    /** The latest session comes first. Other kinds of body have no recommendations. */
    public PageOf<RecommendedPoint> of(Body body, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        if (!body.advisory()) {
            return PageOf.empty();
        }
        List<RecommendedPoint> points = minutes.bind(jdbc.sql(POINTS))
                .param("body", body.id())
                .param("number", cursor == null ? Long.MAX_VALUE : cursor.number(0))
                .param("point", cursor == null ? 0 : cursor.number(1))
                .param("rows", limit + 1)
                .query(Rows.of(RecommendedPoint.class))
                .list();
        return PageOf.cut(points, limit, it -> Cursor.of(it.number(), it.point()));
    }
}
