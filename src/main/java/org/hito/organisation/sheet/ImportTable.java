package org.hito.organisation.sheet;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hito.form.FieldError;
import org.hito.organisation.register.RegisterActorForm;
import org.hito.platform.sql.Rows;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** SQL access to uploaded spreadsheets of organisations and their rows. */
@Component
class ImportTable {

    private static final TypeReference<List<FieldError>> ERRORS = new TypeReference<>() {};
    static final int BATCH = 1_000;

    private static final String WORKED_OUT = "digitWorkedOut";
    private static final Rows<OrganisationImport> IMPORT = Rows.of(OrganisationImport.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    ImportTable(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Selects which rows of a file are read. */
    enum LineFilter {
        ALL("true"),
        GOOD("errors IS NULL"),
        WRONG("errors IS NOT NULL"),
        TO_MEND("errors IS NOT NULL AND correction IS NULL"),
        CORRECTING("correction IS NOT NULL"),
        SIMILAR("errors IS NULL AND similar_to IS NOT NULL");

        private final String condition;

        LineFilter(String condition) {
            this.condition = condition;
        }
    }

    /** Deletes the person's unconfirmed upload, so that a new one can replace it. */
    void dropOpen(UUID person) {
        jdbc.sql("DELETE FROM actor_import WHERE person = ? AND status = 'PREVIEWED'")
                .param(person)
                .update();
    }

    void drop(UUID id) {
        jdbc.sql("DELETE FROM actor_import WHERE id = ?").param(id).update();
    }

    /** Stores an uploaded file as a preview. No organisation is registered yet. */
    void add(OrganisationImport read, UUID person) {
        jdbc.sql("""
                        INSERT INTO actor_import (id, person, file_name, sha256, at, status, file, columns, unused, kind, left_out, summary, unchanged)
                        VALUES (:id, :person, :fileName, :sha256, :at, :status, :file, CAST(:columns AS jsonb), :unused, :kind,
                          CAST(:left AS jsonb), CAST(:summary AS jsonb), :unchanged)
                        """)
                .param("id", read.id())
                .param("person", person)
                .param("fileName", read.fileName())
                .param("sha256", read.sha256())
                .param("at", Timestamp.from(read.at()))
                .param("status", read.status().name())
                .param("file", read.file())
                .param("columns", json.writeValueAsString(read.columns()))
                .param("kind", read.kind() == null ? null : read.kind().name())
                .param("unused", read.unused().toArray(String[]::new))
                .param("left", json.writeValueAsString(read.left()))
                .param("summary", json.writeValueAsString(read.summary()))
                .param("unchanged", read.unchanged())
                .update();
    }

    /** Stores the totals, which are known only after all rows have been read. */
    void summarise(UUID id, MappingSummary summary, int unchanged) {
        jdbc.sql("UPDATE actor_import SET summary = CAST(? AS jsonb), unchanged = ? WHERE id = ?")
                .params(json.writeValueAsString(summary), unchanged, id)
                .update();
    }

    void enrolment(UUID id, @Nullable EnrolmentChoice choice) {
        jdbc.sql("UPDATE actor_import SET enrolment = CAST(? AS jsonb) WHERE id = ?")
                .param(choice == null ? null : json.writeValueAsString(choice))
                .param(id)
                .update();
    }

    void batch(UUID id, UUID batch) {
        jdbc.sql("UPDATE actor_import SET batch = ? WHERE id = ?")
                .params(batch, id)
                .update();
    }

    void add(UUID id, List<ImportLine> lines) {
        jdbc.sql("""
                        INSERT INTO actor_import_line (import, line, name, facts, errors, similar_to, correction)
                        SELECT :id, CAST(line AS integer), name, CAST(facts AS jsonb), CAST(errors AS jsonb), similar_to,
                          CAST(correction AS jsonb)
                        FROM unnest(:numbers, :names, :facts, :errors, :similar, :corrections)
                          AS t(line, name, facts, errors, similar_to, correction)
                        """)
                .param("id", id)
                .param("numbers", texts(lines, it -> String.valueOf(it.number())))
                .param("names", texts(lines, ImportLine::name))
                .param("facts", texts(lines, it -> it.isValid() ? facts(it) : null))
                .param("errors", texts(lines, it -> it.isValid() ? null : json.writeValueAsString(it.errors())))
                .param("similar", texts(lines, ImportLine::similar))
                .param(
                        "corrections",
                        texts(lines, it -> it.correction() == null ? null : json.writeValueAsString(it.correction())))
                .update();
    }

    /** Marks as invalid the rows that were valid at upload but no longer are. */
    void markInvalid(UUID id, List<ImportLine> wrong) {
        jdbc.sql("DELETE FROM actor_import_line WHERE import = :id AND line = ANY (:lines)")
                .param("id", id)
                .param("lines", wrong.stream().map(ImportLine::number).toArray(Integer[]::new))
                .update();
        add(id, wrong);
        for (String table : List.of("actor_import_organisation", "actor_import_contact")) {
            jdbc.sql("DELETE FROM " + table + " WHERE import = ? AND organisation = ANY (?)")
                    .param(id)
                    .param(wrong.stream()
                            .map(it -> OrganisationImport.newOrganisation(id, it.number()))
                            .toArray(UUID[]::new))
                    .update();
        }
    }

    /** Counts these rows as unchanged, because their corrections have been applied to the register. */
    void markCorrected(UUID id, List<Integer> lines) {
        int done = jdbc.sql("DELETE FROM actor_import_line WHERE import = :id AND line = ANY (:lines)")
                .param("id", id)
                .param("lines", lines.toArray(Integer[]::new))
                .update();
        jdbc.sql("UPDATE actor_import SET unchanged = unchanged + ? WHERE id = ?")
                .params(done, id)
                .update();
    }

    Optional<OrganisationImport> find(UUID id, UUID person) {
        return jdbc.sql("""
                        SELECT i.*, i.left_out AS left,
                          (SELECT count(*) FROM actor_import_line l WHERE l.import = i.id) + i.unchanged AS lines,
                          (SELECT count(*) FROM actor_import_line l WHERE l.import = i.id AND errors IS NULL) AS good,
                          (SELECT count(*) FROM actor_import_line l WHERE l.import = i.id AND correction IS NOT NULL) AS corrections,
                          (SELECT count(*) FROM actor_import_line l
                            WHERE l.import = i.id AND errors IS NULL AND similar_to IS NOT NULL) AS similar,
                          (SELECT count(*) FROM actor_import_line l
                            WHERE l.import = i.id AND l.facts -> 'digitWorkedOut' IS NOT NULL) AS digits
                        FROM actor_import i WHERE i.id = ? AND i.person = ?
                        """).params(id, person).query(IMPORT).optional();
    }

    Optional<UUID> last(UUID person) {
        return jdbc.sql("SELECT id FROM actor_import WHERE person = ? ORDER BY at DESC LIMIT 1")
                .param(person)
                .query(UUID.class)
                .optional();
    }

    /** Locks the import, so that only one request at a time confirms or discards it. */
    void lock(UUID id) {
        jdbc.sql("SELECT id FROM actor_import WHERE id = ? FOR UPDATE")
                .param(id)
                .query(UUID.class)
                .optional();
    }

    void markConfirmed(UUID id, int imported, Instant now) {
        jdbc.sql("UPDATE actor_import SET status = 'CONFIRMED', imported = ?, confirmed_at = ? WHERE id = ?")
                .params(imported, Timestamp.from(now), id)
                .update();
    }

    List<ImportLine> lines(UUID id, LineFilter lineFilter, int after, int limit) {
        return lines(id, lineFilter, after, limit, new HashMap<>());
    }

    /** Reads the lines a batch at a time. Equal errors share their objects. */
    void inBatches(UUID id, LineFilter lineFilter, Consumer<List<ImportLine>> work) {
        Map<String, List<FieldError>> parsed = new HashMap<>();
        List<ImportLine> batch = lines(id, lineFilter, 0, BATCH, parsed);
        while (!batch.isEmpty()) {
            work.accept(batch);
            batch = lines(id, lineFilter, batch.getLast().number(), BATCH, parsed);
        }
    }

    private List<ImportLine> lines(
            UUID id, LineFilter lineFilter, int after, int limit, Map<String, List<FieldError>> parsed) {
        return jdbc.sql("SELECT * FROM actor_import_line WHERE import = ? AND line > ? AND " + lineFilter.condition
                        + " ORDER BY line LIMIT ?")
                .params(id, after, limit)
                .query((row, n) -> line(row, parsed))
                .list();
    }

    /** Returns the data to register as JSON, with a flag if the check digit was calculated. */
    private String facts(ImportLine line) {
        ObjectNode facts = json.valueToTree(line.facts());
        return (line.digitWorkedOut() ? facts.put(WORKED_OUT, true) : facts).toString();
    }

    private ImportLine line(ResultSet row, Map<String, List<FieldError>> parsed) throws SQLException {
        String stored = row.getString("facts");
        ObjectNode facts = stored == null ? null : (ObjectNode) json.readTree(stored);
        boolean workedOut = facts != null && facts.remove(WORKED_OUT) != null;
        String errors = row.getString("errors");
        String correction = row.getString("correction");
        return new ImportLine(
                row.getInt("line"),
                row.getString("name"),
                facts == null ? null : json.treeToValue(facts, RegisterActorForm.class),
                errors == null ? List.of() : parsed.computeIfAbsent(errors, it -> json.readValue(it, ERRORS)),
                row.getString("similar_to"),
                correction == null ? null : json.readValue(correction, OrganisationRowCorrection.class),
                workedOut);
    }

    private static @Nullable String[] texts(List<ImportLine> lines, Function<ImportLine, @Nullable String> part) {
        return lines.stream().map(part).toArray(String[]::new);
    }
}
