package org.hito.assurance.search;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.audit.History;
import org.hito.audit.History.EntryRef;
import org.hito.audit.HistoryEntry;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads audit entries by time, oldest first and page by page. The caller checks permissions. */
@Component
class ChronologicalAuditReader {

    /**
     * Which entries to read; nulls leave a side open.
     *
     * @param stream null for all streams, without the auditors' own reads, exports and checks
     * @param until exclusive
     */
    record Range(
            @Nullable String stream,
            @Nullable Instant from,
            @Nullable Instant until) {}

    private final JdbcClient jdbc;
    private final History history;

    ChronologicalAuditReader(JdbcClient jdbc, History history) {
        this.jdbc = jdbc;
        this.history = history;
    }

    /** Entries of one stream with the same time keep the order of their chain. */
    Stream<HistoryEntry> of(Range range) {
        return PageOf.all(after -> page(range, Cursor.parse(after, 3)));
    }

    private PageOf<HistoryEntry> page(Range range, @Nullable Cursor after) {
        var query = jdbc.sql("SELECT stream, seq FROM audit_entry WHERE "
                        + (range.stream() == null
                                ? "event <> ALL ('{audit.read,audit.exported,audit.verified}')"
                                : "stream = :only")
                        + (range.from() == null ? "" : " AND at >= :from")
                        + (range.until() == null ? "" : " AND at < :until")
                        + (after == null
                                ? ""
                                : " AND at >= :at AND (at > :at OR stream < :stream OR stream = :stream AND seq > :seq)")
                        + " ORDER BY at, stream DESC, seq LIMIT :limit")
                .param("only", range.stream())
                .param("from", timestamp(range.from()))
                .param("until", timestamp(range.until()))
                .param("limit", PageLimit.MAX + 1);
        if (after != null) {
            query = query.param("at", timestamp(after.instant(0)))
                    .param("stream", after.part(1))
                    .param("seq", after.number(2));
        }
        List<EntryRef> places = query.query((row, n) -> new EntryRef(row.getString(1), row.getLong(2)))
                .list();
        Map<EntryRef, HistoryEntry> entries = history.at(places);
        return PageOf.cut(
                places.stream()
                        .map(it -> Objects.requireNonNull(entries.get(it)))
                        .toList(),
                PageLimit.MAX,
                it -> Cursor.of(it.at(), it.stream(), it.seq()));
    }

    private static @Nullable Timestamp timestamp(@Nullable Instant instant) {
        return instant == null ? null : Timestamp.from(instant);
    }
}
