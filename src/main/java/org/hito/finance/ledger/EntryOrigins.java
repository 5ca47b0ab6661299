package org.hito.finance.ledger;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the voucher number and the row of the file from which an entry was imported. The caller checks who may read the entry. */
@Component
public class EntryOrigins {

    /**
     * @param layout the hash of the file's headings
     * @param voucher empty if the row has none
     */
    public record Origin(String layout, String voucher, String rowHash) {

        /** That of an entry which was typed. */
        public static final Origin NONE = new Origin("", "", "");
    }

    /** Identifies a row in every file of its layout. */
    public record FileLine(String layout, String rowHash) {}

    private final JdbcClient jdbc;

    EntryOrigins(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(UUID entry, Origin origin) {
        jdbc.sql("INSERT INTO finance_entry_origin (entry, layout, voucher, row_hash) VALUES (?, ?, ?, ?)")
                .params(entry, origin.layout(), origin.voucher(), origin.rowHash())
                .update();
    }

    /** A correction keeps the origin of the entry that it replaces. */
    public void copy(UUID replaced, UUID entry) {
        jdbc.sql(
                        "INSERT INTO finance_entry_origin (entry, layout, voucher, row_hash) SELECT ?, layout, voucher, row_hash FROM finance_entry_origin WHERE entry = ?")
                .params(entry, replaced)
                .update();
    }

    public Map<UUID, Origin> of(Collection<UUID> entries) {
        Map<UUID, Origin> origins = new HashMap<>();
        jdbc.sql("SELECT * FROM finance_entry_origin WHERE entry = ANY (?)")
                .param(entries.toArray(UUID[]::new))
                .query(row -> {
                    origins.put(
                            row.getObject("entry", UUID.class),
                            new Origin(row.getString("layout"), row.getString("voucher"), row.getString("row_hash")));
                });
        return origins;
    }

    /** The contribution on which each imported row is recorded. A row that is recorded on several is left out. */
    public Map<FileLine, UUID> contributions(UUID initiative) {
        Map<FileLine, UUID> found = new HashMap<>();
        jdbc.sql("""
SELECT o.layout, o.row_hash, min(m.contribution::text)::uuid FROM finance_movement m JOIN finance_entry_origin o ON o.entry = m.id
WHERE m.initiative = ? GROUP BY 1, 2 HAVING count(DISTINCT m.contribution) = 1
""").param(initiative).query(row -> {
            found.put(new FileLine(row.getString(1), row.getString(2)), row.getObject(3, UUID.class));
        });
        return found;
    }

    /** The contributions that have an imported expense, and the projects that have an imported shared one. */
    public Set<UUID> sourcesOfExpenses(UUID initiative) {
        return RequestCache.read(
                new Sources(initiative),
                () -> jdbc.sql("""
SELECT DISTINCT coalesce(m.contribution, m.project) FROM finance_movement m JOIN finance_entry_origin o ON o.entry = m.id
WHERE m.initiative = ? AND m.kind = 'SPENT'
""").param(initiative).query(UUID.class).set());
    }

    private record Sources(UUID initiative) {}

    /** Empty if the entry has none. */
    public String voucher(UUID entry) {
        return of(List.of(entry)).getOrDefault(entry, Origin.NONE).voucher();
    }
}
