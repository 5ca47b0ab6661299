package org.hito.admin.retention;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.erasure.Departures;
import org.hito.identity.erasure.Departures.LastGone;
import org.hito.identity.erasure.MailsKept;
import org.hito.identity.erasure.StoredKind;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** How much room everything takes in the database, and what went last. */
@Component
public class StoredRoom {

    /**
     * @param bytes with indexes and with room that is free again for the same
     * @param days after how many it goes by itself, or null for never
     * @param gone null while nothing has
     */
    public record Stored(StoredKind kind, long bytes, @Nullable Long days, @Nullable LastGone gone) {}

    private final JdbcClient jdbc;
    private final Departures departures;
    private final MailsKept mails;
    private final OldSteps steps;
    private final People people;

    StoredRoom(JdbcClient jdbc, Departures departures, MailsKept mails, OldSteps steps, People people) {
        this.jdbc = jdbc;
        this.departures = departures;
        this.mails = mails;
        this.steps = steps;
        this.people = people;
    }

    public List<Stored> all() {
        KeepingOverview.reader(people);
        Map<StoredKind, Long> bytes = new EnumMap<>(StoredKind.class);
        jdbc.sql(
                        """
                        SELECT CASE WHEN relnamespace = 'hito_was'::regnamespace THEN 'hito_was.' ELSE 'public.' END || relname AS name,
                          pg_total_relation_size(oid) AS bytes
                        FROM pg_class WHERE relkind = 'r' AND relnamespace IN (current_schema()::regnamespace, 'hito_was'::regnamespace)
                        """)
                .query(row -> {
                    bytes.merge(StoredKind.of(row.getString("name")), row.getLong("bytes"), Long::sum);
                });
        Map<StoredKind, LastGone> last = departures.last();
        return Arrays.stream(StoredKind.values())
                .map(it -> new Stored(it, bytes.getOrDefault(it, 0L), days(it), last.get(it)))
                .toList();
    }

    private @Nullable Long days(StoredKind kind) {
        return switch (kind) {
            case MAILS -> mails.days();
            case STEPS -> steps.days();
            default -> null;
        };
    }
}
