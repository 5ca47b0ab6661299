package org.hito.workflow.teamwork;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores comments. Lists start with the newest. */
@Component
class TeamCommentTable {

    private static final Rows<TeamComment> ROW = Rows.of(TeamComment.class);

    private static final String SELECT = """
            SELECT c.id, c.initiative, c.subject_kind, c.subject, c.subject_title, c.text, c.author, c.at,
              coalesce(c.files, '{}') AS files, p.display_name AS author_name,
              ARRAY(SELECT m.display_name FROM person_view m WHERE m.id = ANY (c.mentioned) ORDER BY 1) AS mentioned_names
            FROM inbox_comment c JOIN person_view p ON p.id = c.author
            """;

    private final JdbcClient jdbc;

    TeamCommentTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    PageOf<TeamComment> about(UUID subject, @Nullable String after, int limit) {
        return page("c.subject = :id", subject, after, limit);
    }

    PageOf<TeamComment> in(UUID initiative, @Nullable String after, int limit) {
        return page("c.initiative = :id", initiative, after, limit);
    }

    SqlSource<TeamComment> source(UUID initiative) {
        return SqlSource.of(jdbc, SELECT + "WHERE c.initiative = :initiative", ROW)
                .countedBy("SELECT id, at FROM inbox_comment WHERE initiative = :initiative")
                .param("initiative", initiative)
                .descending(SortKey.time("at"));
    }

    private PageOf<TeamComment> page(String condition, UUID id, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<TeamComment> rows = jdbc.sql(
                        SELECT + "WHERE " + condition + (cursor == null ? "" : " AND (c.at, c.id) < (:at, :after)")
                                + " ORDER BY c.at DESC, c.id DESC LIMIT :limit")
                .param("id", id)
                .param("at", cursor == null ? null : Timestamp.from(cursor.instant(0)))
                .param("after", cursor == null ? null : cursor.id(1))
                .param("limit", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.at(), it.id()));
    }

    TeamComment add(
            CommentSubject subject, String text, List<UUID> mentioned, List<String> files, UUID author, Instant at) {
        UUID id = UUID.randomUUID();
        jdbc.sql("""
                        INSERT INTO inbox_comment (id, initiative, subject_kind, subject, subject_title, text, author, at, mentioned, files)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        id,
                        subject.initiative(),
                        subject.kind(),
                        subject.id(),
                        subject.title(),
                        text,
                        author,
                        Timestamp.from(at))
                .param(mentioned.toArray(UUID[]::new))
                .param(files.toArray(String[]::new))
                .update();
        return jdbc.sql(SELECT + "WHERE c.id = ?").param(id).query(ROW).single();
    }
}
