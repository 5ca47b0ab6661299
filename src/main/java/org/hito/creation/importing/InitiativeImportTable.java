package org.hito.creation.importing;

import java.sql.Date;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Phase;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the import record and earlier milestones of initiatives that began before Hito. Anyone who sees the initiative may
 * read them and their minutes. A milestone entered as decided by mistake stays stored with its minutes, but no longer counts
 * as passed.
 */
@Component
public class InitiativeImportTable {

    private static final Rows<InitiativeImport> ROW = Rows.of(InitiativeImport.class);

    private static final String SELECT = """
            SELECT a.*, (SELECT coalesce(json_agg(json_build_object('phase', m.phase, 'day', m.day, 'decidedBy', m.decided_by,
                'minutes', m.minutes, 'files', m.files, 'undocumented', m.undocumented IS TRUE) ORDER BY array_position(o.phases, m.phase)), '[]')
              FROM creation_arrival_milestone m WHERE m.initiative = a.initiative
                AND (a.phase IS NULL OR array_position(o.phases, m.phase) < array_position(o.phases, a.phase))) AS passed
            FROM creation_arrival a,
              (SELECT ARRAY['MOBILISATION', 'STRATEGY', 'STRUCTURING', 'IMPLEMENTATION'] AS phases) o WHERE
            """;

    private final JdbcClient jdbc;

    InitiativeImportTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns empty if the initiative began in Hito. */
    public Optional<InitiativeImport> of(UUID initiative) {
        return jdbc.sql(SELECT + " a.initiative = ?")
                .param(initiative)
                .query(ROW)
                .optional();
    }

    Optional<InitiativeImport> ofItem(UUID item) {
        return jdbc.sql(SELECT + " a.item = ?").param(item).query(ROW).optional();
    }

    /** Returns the initiatives that were imported before there was a council and have not been submitted to it since. */
    List<UUID> neverAsked() {
        return jdbc.sql(
                        "SELECT initiative FROM creation_arrival WHERE confirmation = 'OPEN' ORDER BY brought_at, initiative")
                .query(UUID.class)
                .list();
    }

    void add(UUID initiative, @Nullable Phase phase, UUID by, Instant at) {
        jdbc.sql("""
                        INSERT INTO creation_arrival (initiative, phase, brought_by, brought_at, confirmation)
                        VALUES (:initiative, :phase, :by, :at, 'OPEN')
                        """)
                .param("initiative", initiative)
                .param("phase", phase == null ? null : phase.name())
                .param("by", by)
                .param("at", Timestamp.from(at))
                .update();
    }

    /** Stores or replaces how a milestone was decided. */
    void saveMilestone(UUID initiative, PassedMilestone it) {
        jdbc.sql("""
                        INSERT INTO creation_arrival_milestone (initiative, phase, day, decided_by, minutes, files, undocumented)
                        VALUES (:initiative, :phase, :day, :by, :minutes, :files, :undocumented)
                        ON CONFLICT (initiative, phase) DO UPDATE
                        SET day = excluded.day, decided_by = excluded.decided_by, minutes = excluded.minutes, files = excluded.files
                        """)
                .param("initiative", initiative)
                .param("phase", it.phase().name())
                .param("day", Date.valueOf(it.day()))
                .param("by", it.decidedBy())
                .param("minutes", it.minutes())
                .param("undocumented", it.undocumented())
                .param("files", it.files().toArray(String[]::new))
                .update();
    }

    /** Corrects the date and decider of a milestone; its minutes are unchanged. */
    void correct(UUID initiative, PassedMilestone it) {
        jdbc.sql("""
                        INSERT INTO creation_arrival_milestone (initiative, phase, day, decided_by, undocumented) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (initiative, phase) DO UPDATE
                        SET day = excluded.day, decided_by = excluded.decided_by, undocumented = excluded.undocumented
                        """)
                .params(initiative, it.phase().name(), Date.valueOf(it.day()), it.decidedBy(), it.undocumented())
                .update();
    }

    /** Corrects the phase in which the initiative was imported. */
    void correctPhase(UUID initiative, @Nullable Phase phase) {
        jdbc.sql("UPDATE creation_arrival SET phase = :phase WHERE initiative = :initiative")
                .param("phase", phase == null ? null : phase.name())
                .param("initiative", initiative)
                .update();
    }

    void confirmationRequested(UUID initiative, UUID item) {
        jdbc.sql("UPDATE creation_arrival SET item = ?, confirmation = 'ASKED' WHERE initiative = ?")
                .params(item, initiative)
                .update();
    }

    void settled(UUID initiative, InitiativeImport.Confirmation confirmation) {
        jdbc.sql("UPDATE creation_arrival SET confirmation = ? WHERE initiative = ?")
                .params(confirmation.name(), initiative)
                .update();
    }
}
