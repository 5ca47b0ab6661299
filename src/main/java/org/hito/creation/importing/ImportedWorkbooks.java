package org.hito.creation.importing;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which imported workbooks the council has confirmed. Callers check who may read them. */
@Component
public class ImportedWorkbooks {

    private static final Rows<ImportedWorkbook> ROW = Rows.of(ImportedWorkbook.class);

    private final JdbcClient jdbc;

    ImportedWorkbooks(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Oldest first. */
    public List<ImportedWorkbook> of(UUID initiative) {
        return where("it.initiative = ?", initiative);
    }

    Optional<ImportedWorkbook> find(UUID batch) {
        return where("it.batch = ?", batch).stream().findFirst();
    }

    /** Those whose confirmation or annulment is the subject of this question. */
    List<ImportedWorkbook> ofItem(UUID item) {
        return where("? IN (it.item, it.annulment_item)", item);
    }

    private List<ImportedWorkbook> where(String condition, UUID id) {
        return jdbc.sql("SELECT it.* FROM creation_arrival_import it WHERE " + condition + " ORDER BY it.position")
                .param(id)
                .query(ROW)
                .list();
    }

    ImportedWorkbook add(UUID batch, UUID initiative, String summary) {
        return jdbc.sql(
                        "INSERT INTO creation_arrival_import (batch, initiative, summary, confirmation) VALUES (?, ?, ?, 'OPEN') RETURNING *")
                .params(batch, initiative, summary)
                .query(ROW)
                .single();
    }

    void update(ImportedWorkbook it, InitiativeImport.Confirmation confirmation, UUID item) {
        jdbc.sql("UPDATE creation_arrival_import SET confirmation = ?, item = ? WHERE batch = ?")
                .params(confirmation.name(), item, it.batch())
                .update();
    }

    /** All three values are null once the council has decided. */
    void annulmentAsked(UUID batch, @Nullable UUID item, @Nullable String grounds, @Nullable UUID person) {
        jdbc.sql(
                        "UPDATE creation_arrival_import SET annulment_item = ?, annulment_grounds = ?, annulment_asked_by = ? WHERE batch = ?")
                .param(item)
                .param(grounds)
                .param(person)
                .param(batch)
                .update();
    }

    void delete(UUID batch) {
        jdbc.sql("DELETE FROM creation_arrival_import WHERE batch = ?")
                .param(batch)
                .update();
    }
}
