package org.hito.council.minutes.draft;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.minutes.DraftPoint;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and writes the text of draft minutes. Writers must have locked the minutes. */
@Component
public class DraftTable {

    private static final String POINTS = """
            SELECT p.id, p.minutes, p.number, p.place, w.id AS wording, w.ordinal, w.title, w.discussed, w.recommendations, w.written_by, w.written_at
            FROM council_draft_point p
            LEFT JOIN LATERAL (SELECT * FROM council_draft_wording WHERE point = p.id ORDER BY ordinal DESC LIMIT 1) w ON true
            """;

    private final JdbcClient jdbc;

    DraftTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void begin(UUID minutes, String record, List<Integer> numbers) {
        jdbc.sql("INSERT INTO council_draft (minutes, record) VALUES (?, ?)")
                .params(minutes, record)
                .update();
        int place = 1;
        for (int number : numbers) {
            jdbc.sql("INSERT INTO council_draft_point (id, minutes, number, place) VALUES (?, ?, ?, ?)")
                    .params(UUID.randomUUID(), minutes, number, place++)
                    .update();
        }
    }

    /** Whether the minutes have an editable draft; those from before that feature have none. */
    public boolean has(UUID minutes) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_draft WHERE minutes = ?)")
                .param(minutes)
                .query(Boolean.class)
                .single();
    }

    /** Returns the generated text. */
    String generatedText(UUID minutes) {
        return jdbc.sql("SELECT record FROM council_draft WHERE minutes = ?")
                .param(minutes)
                .query(String.class)
                .single();
    }

    /** Returns the agenda items in their order in the minutes. */
    List<DraftPoint> points(UUID minutes) {
        return jdbc.sql(POINTS + " WHERE p.minutes = ? ORDER BY p.place")
                .param(minutes)
                .query((row, n) -> point(row))
                .list();
    }

    Optional<DraftPoint> point(UUID id) {
        return jdbc.sql(POINTS + " WHERE p.id = ?")
                .param(id)
                .query((row, n) -> point(row))
                .optional();
    }

    public Optional<DraftPoint> point(UUID minutes, int number) {
        return jdbc.sql(POINTS + " WHERE p.minutes = ? AND p.number = ?")
                .params(minutes, number)
                .query((row, n) -> point(row))
                .optional();
    }

    /** Returns the ids of all versions of an agenda item's text, newest first. */
    List<UUID> wordings(UUID point) {
        return jdbc.sql("SELECT id FROM council_draft_wording WHERE point = ? ORDER BY ordinal DESC")
                .param(point)
                .query(UUID.class)
                .list();
    }

    void addWording(UUID point, DraftPoint.Wording wording) {
        jdbc.sql("""
                        INSERT INTO council_draft_wording (id, point, ordinal, title, discussed, recommendations, written_by, written_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        wording.id(),
                        point,
                        wording.ordinal(),
                        wording.title(),
                        wording.discussed(),
                        wording.recommendations(),
                        wording.by(),
                        Timestamp.from(wording.at()))
                .update();
    }

    void replaceRecord(UUID minutes, String record) {
        jdbc.sql("UPDATE council_draft SET record = ? WHERE minutes = ?")
                .params(record, minutes)
                .update();
    }

    void setPosition(UUID point, int place) {
        jdbc.sql("UPDATE council_draft_point SET place = ? WHERE id = ?")
                .params(place, point)
                .update();
    }

    private static DraftPoint point(ResultSet row) throws SQLException {
        return new DraftPoint(
                row.getObject("id", UUID.class),
                row.getObject("minutes", UUID.class),
                row.getInt("number"),
                row.getInt("place"),
                wording(row));
    }

    private static DraftPoint.@Nullable Wording wording(ResultSet row) throws SQLException {
        UUID id = row.getObject("wording", UUID.class);
        return id == null
                ? null
                : new DraftPoint.Wording(
                        id,
                        row.getInt("ordinal"),
                        row.getString("title"),
                        row.getString("discussed"),
                        row.getString("recommendations"),
                        row.getObject("written_by", UUID.class),
                        row.getTimestamp("written_at").toInstant());
    }
}
