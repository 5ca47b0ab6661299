package org.hito.operation.correspondence;

import java.util.List;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.RecordAccess;
import org.hito.platform.Cursor;
import org.hito.platform.Ids;
import org.hito.platform.NotFound;
import org.hito.platform.PageOf;
import org.hito.platform.Rows;
import org.hito.platform.SearchWords;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.Past;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the letters that the current user may see. */
@Component
public class Correspondence implements SubjectLoader<FiledLetter> {

    static final Rows<FiledLetter> ROW = Rows.of(FiledLetter.class);

    private static final String NOT_FOUND = "problem.letter-not-found";

    private final JdbcClient jdbc;
    private final RecordAccess access;
    private final Past past;

    Correspondence(JdbcClient jdbc, RecordAccess access, Past past) {
        this.jdbc = jdbc;
        this.access = access;
        this.past = past;
    }

    public FiledLetter get(String id) {
        UUID key = Ids.of(id, NOT_FOUND);
        return past.there("operation_letter", key, () -> jdbc.sql("SELECT * FROM operation_letter WHERE id = ?")
                .param(key)
                .query(ROW)
                .optional()
                .filter(it -> access.mayRead(LetterRecords.TYPE, it.initiative()))
                .orElseThrow(() -> new NotFound(NOT_FOUND)));
    }

    /** For the list page. */
    public SqlSource<FiledLetter> source(UUID initiative) {
        access.requireRead(LetterRecords.TYPE, initiative);
        return SqlSource.of(jdbc, "SELECT * FROM operation_letter WHERE initiative = :initiative", ROW)
                .param("initiative", initiative)
                .descending(SortKey.date("day"), SortKey.text("number"));
    }

    /** The letters that contain all search terms, the newest first. */
    public PageOf<FiledLetter> of(UUID initiative, String terms, @Nullable String after, int limit) {
        access.requireRead(LetterRecords.TYPE, initiative);
        Cursor cursor = Cursor.parse(after, 3);
        List<FiledLetter> rows = jdbc.sql(
                        """
                        SELECT * FROM operation_letter it WHERE initiative = :initiative AND searchable_text(%s) LIKE ALL (:terms)
                        AND (:id::uuid IS NULL OR (day, number, id) < (:day::date, :number::text, :id::uuid))
                        ORDER BY day DESC, number DESC, id DESC LIMIT :rows
                        """
                                .formatted(LetterRecords.TEXT))
                .param("initiative", initiative)
                .param("terms", SearchWords.all(terms))
                .param("day", cursor == null ? null : cursor.day(0))
                .param("number", cursor == null ? null : cursor.part(1))
                .param("id", cursor == null ? null : cursor.id(2))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.day(), it.number(), it.id()));
    }

    @Override
    public FiledLetter find(Target target) {
        return get(target.text("id"));
    }

    @Override
    public String page(FiledLetter letter) {
        return "/letters/" + letter.id();
    }

    @Override
    public String title(FiledLetter letter) {
        return letter.number();
    }

    @Override
    public UUID initiative(FiledLetter letter) {
        return letter.initiative();
    }
}
