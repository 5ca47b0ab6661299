package org.hito.council.minutes.comment;

import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and writes the comment periods of draft minutes and the comments on them. */
@Component
public class CommentTable {

    private final JdbcClient jdbc;

    CommentTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void share(CommentPeriod commentPeriod) {
        jdbc.sql("""
                        INSERT INTO council_draft_sharing (minutes, until, shared_by, shared_at) VALUES (?, ?, ?, ?)
                        ON CONFLICT (minutes) DO UPDATE
                          SET until = excluded.until, shared_by = excluded.shared_by, shared_at = excluded.shared_at
                        """)
                .params(
                        commentPeriod.minutes(),
                        Date.valueOf(commentPeriod.until()),
                        commentPeriod.by(),
                        Timestamp.from(commentPeriod.at()))
                .update();
    }

    public Optional<CommentPeriod> sharing(UUID minutes) {
        return jdbc.sql("SELECT * FROM council_draft_sharing WHERE minutes = ?")
                .param(minutes)
                .query((row, n) -> sharing(row))
                .optional();
    }

    /** Returns the comment periods that ended before this day, for minutes that are still drafts. */
    List<CommentPeriod> sharedUntilBefore(LocalDate day) {
        return jdbc.sql("""
                        SELECT s.* FROM council_draft_sharing s JOIN council_minutes m ON m.id = s.minutes
                        WHERE m.status = 'DRAFT' AND s.until < ?
                        """)
                .param(Date.valueOf(day))
                .query((row, n) -> sharing(row))
                .list();
    }

    private static CommentPeriod sharing(ResultSet row) throws SQLException {
        return new CommentPeriod(
                row.getObject("minutes", UUID.class),
                row.getDate("until").toLocalDate(),
                row.getObject("shared_by", UUID.class),
                row.getTimestamp("shared_at").toInstant());
    }

    public void add(DraftComment comment) {
        jdbc.sql("INSERT INTO council_draft_comment (id, point, person, text, at) VALUES (?, ?, ?, ?, ?)")
                .params(UUID.randomUUID(), comment.point(), comment.by(), comment.text(), Timestamp.from(comment.at()))
                .update();
    }

    /** Whether the draft has unanswered comments, as defined by {@link DraftComment#answered}. */
    public boolean hasUnanswered(UUID minutes) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM council_draft_comment c JOIN council_draft_point p ON p.id = c.point
                          WHERE p.minutes = ?
                            AND NOT EXISTS (SELECT 1 FROM council_draft_wording w WHERE w.point = p.id AND w.written_at >= c.at))
                        """).param(minutes).query(Boolean.class).single();
    }

    /** A draft with its number of unanswered comments. */
    public record Unanswered(UUID minutes, int comments) {}

    /** Counts the unanswered comments written by anyone but this person; see {@link DraftComment#answered}. */
    public List<Unanswered> unanswered(UUID person) {
        return jdbc.sql("""
                        SELECT m.id AS minutes, count(*) AS comments FROM council_draft_comment c
                        JOIN council_draft_point p ON p.id = c.point JOIN council_minutes m ON m.id = p.minutes
                        WHERE m.status = 'DRAFT' AND c.person <> ?
                          AND NOT EXISTS (SELECT 1 FROM council_draft_wording w WHERE w.point = p.id AND w.written_at >= c.at)
                        GROUP BY m.id, m.drafted_at ORDER BY m.drafted_at
                        """).param(person).query(Unanswered.class).list();
    }

    /** Returns the comments on all agenda items of the minutes, oldest first. */
    public List<DraftComment> comments(UUID minutes) {
        return jdbc.sql("""
                        SELECT c.* FROM council_draft_comment c JOIN council_draft_point p ON p.id = c.point
                        WHERE p.minutes = ? ORDER BY c.at, c.id
                        """)
                .param(minutes)
                .query((row, n) -> new DraftComment(
                        row.getObject("point", UUID.class),
                        row.getObject("person", UUID.class),
                        row.getString("text"),
                        row.getTimestamp("at").toInstant()))
                .list();
    }
}
