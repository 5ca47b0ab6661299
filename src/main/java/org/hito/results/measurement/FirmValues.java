package org.hito.results.measurement;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores per-firm indicator values. They are only used in group statistics; no page shows a single firm's value. */
@Component
public class FirmValues implements ImportReversal {

    /** The item type of these values in an import. */
    public static final String TYPE = "firm-value";

    private static final Rows<FirmValue> ROW = Rows.of(FirmValue.class);

    private final JdbcClient jdbc;

    FirmValues(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The last value of each firm and indicator between two days, both included. */
    public List<FirmValue> last(UUID initiative, LocalDate from, LocalDate to) {
        return jdbc.sql("""
                        SELECT DISTINCT ON (v.indicator, v.organisation) v.*, v.on_day AS on
                        FROM results_firm_value v JOIN results_indicator i ON i.id = v.indicator
                        WHERE i.initiative = ? AND v.on_day BETWEEN ? AND ?
                        ORDER BY v.indicator, v.organisation, v.on_day DESC, v.recorded_at DESC, v.id
                        """).params(initiative, from, to).query(ROW).list();
    }

    public boolean exist(UUID indicator) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM results_firm_value WHERE indicator = ?)")
                .param(indicator)
                .query(Boolean.class)
                .single();
    }

    /** Returns the years that have values, newest first. */
    public List<Integer> years(UUID initiative) {
        return jdbc.sql("""
                        SELECT DISTINCT extract(year FROM v.on_day)::int AS year
                        FROM results_firm_value v JOIN results_indicator i ON i.id = v.indicator
                        WHERE i.initiative = ? ORDER BY year DESC
                        """).param(initiative).query(Integer.class).list();
    }

    /** Inserts one batch with one statement. The caller checks the permission and writes the audit entry. */
    public void addAll(List<FirmValue> batch) {
        jdbc.sql(
                        "INSERT INTO results_firm_value (id, indicator, organisation, value, on_day, source, recorded_by, recorded_at) VALUES :rows")
                .param(
                        "rows",
                        batch.stream()
                                .map(it -> new Object[] {
                                    it.id(),
                                    it.indicator(),
                                    it.organisation(),
                                    it.value(),
                                    it.on(),
                                    it.source(),
                                    it.recordedBy(),
                                    Timestamp.from(it.recordedAt())
                                })
                                .toList())
                .update();
    }

    @Override
    public String type() {
        return TYPE;
    }

    /**
     * Deletes all the values, because a single one cannot have been changed or used. The import's annulment is their audit
     * entry.
     */
    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        jdbc.sql("DELETE FROM results_firm_value WHERE id = ANY (?)")
                .param(items.stream().map(ImportItem::record).toArray(UUID[]::new))
                .update();
        return Map.of();
    }
}
