package org.hito.spreadsheet.upload;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.hito.platform.scheduling.OnTheHour;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Stores each user's latest upload for each importer and scope. Only that user can read it. */
@Component
public class UploadStore {

    private static final Duration RETENTION = Duration.ofDays(7);

    record Stored(@Nullable UUID scope, Answers answers, long bytes) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentUser currentUser;
    private final Clock clock;

    UploadStore(JdbcClient jdbc, JsonMapper json, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    void add(Importer importer, Upload upload) {
        add(importer.name(), upload.id(), upload.scope(), upload.files(), answersJson(upload), summaryJson(upload));
    }

    /**
     * Keeps a file that is read without an {@link Importer}, in place of the user's last one for the same purpose.
     *
     * @return the id for {@link #kept}
     */
    @Transactional
    public UUID keep(String purpose, UploadedFile file) {
        UUID id = UUID.randomUUID();
        add(purpose, id, null, List.of(file), json.writeValueAsString(Answers.NONE), null);
        return id;
    }

    /** Empty if the file has expired, has been replaced or is another user's. */
    public Optional<UploadedFile> kept(String purpose, UUID id) {
        return jdbc.sql("""
                        SELECT f.name, f.content FROM spreadsheet_upload u JOIN spreadsheet_upload_file f ON f.upload = u.id
                        WHERE u.id = ? AND u.person = ? AND u.importer = ?
                        """)
                .params(id, currentUser.person(), purpose)
                .query((row, n) -> new UploadedFile(row.getString("name"), row.getBytes("content")))
                .optional();
    }

    private void add(
            String importer,
            UUID id,
            @Nullable UUID scope,
            List<UploadedFile> files,
            String answers,
            @Nullable String summary) {
        jdbc.sql(
                        "DELETE FROM spreadsheet_upload WHERE person = ? AND importer = ? AND scope IS NOT DISTINCT FROM CAST(? AS uuid)")
                .params(currentUser.person(), importer)
                .param(scope)
                .update();
        jdbc.sql(
                        "INSERT INTO spreadsheet_upload (id, person, importer, at, answers, summary, scope) VALUES (?, ?, ?, ?, ?, ?, ?)")
                .params(id, currentUser.person(), importer, Timestamp.from(clock.instant()), answers)
                .param(summary)
                .param(scope)
                .update();
        jdbc.sql("INSERT INTO spreadsheet_upload_file (upload, position, name, content) VALUES :rows")
                .param(
                        "rows",
                        IntStream.range(0, files.size())
                                .mapToObj(it -> new Object[] {
                                    id, it, files.get(it).name(), files.get(it).content()
                                })
                                .toList())
                .update();
    }

    void update(Upload upload) {
        int updated = jdbc.sql("UPDATE spreadsheet_upload SET answers = ?, summary = ? WHERE id = ?")
                .params(answersJson(upload), summaryJson(upload), upload.id())
                .update();
        if (updated == 0) {
            throw notFound();
        }
    }

    Stored get(Importer importer, UUID id) {
        return jdbc.sql("""
                        SELECT scope, answers,
                            (SELECT sum(octet_length(f.content)) FROM spreadsheet_upload_file f WHERE f.upload = u.id) AS bytes
                        FROM spreadsheet_upload u WHERE id = ? AND person = ? AND importer = ?
                        """)
                .params(id, currentUser.person(), importer.name())
                .query((row, n) -> new Stored(
                        row.getObject("scope", UUID.class),
                        json.readValue(row.getString("answers"), Answers.class),
                        row.getLong("bytes")))
                .optional()
                .orElseThrow(UploadStore::notFound);
    }

    List<UploadedFile> files(UUID id) {
        return jdbc.sql("SELECT name, content FROM spreadsheet_upload_file WHERE upload = ? ORDER BY position")
                .param(id)
                .query((row, n) -> new UploadedFile(row.getString("name"), row.getBytes("content")))
                .list();
    }

    /** The name of the upload's first file. Empty for pasted text, and if the upload is gone. */
    public String fileName(UUID id) {
        return jdbc.sql("SELECT name FROM spreadsheet_upload_file WHERE upload = ? AND position = 0")
                .param(id)
                .query(String.class)
                .optional()
                .orElse("");
    }

    /** Of the upload's first file. Empty if the upload is gone. */
    public String sha256(UUID id) {
        return files(id).stream()
                .findFirst()
                .map(it -> DigestUtils.sha256Hex(it.content()))
                .orElse("");
    }

    /** The name of the importer that an upload belongs to. */
    public String importer(UUID id) {
        return jdbc.sql("SELECT importer FROM spreadsheet_upload WHERE id = ? AND person = ?")
                .params(id, currentUser.person())
                .query(String.class)
                .optional()
                .orElseThrow(UploadStore::notFound);
    }

    /** Empty if the upload is gone, or if an earlier version stored it. */
    public Optional<MappingSummary> summary(@Nullable UUID id) {
        return jdbc.sql("SELECT summary FROM spreadsheet_upload WHERE id = ? AND person = ? AND summary IS NOT NULL")
                .param(id)
                .param(currentUser.person())
                .query((row, n) -> json.readValue(row.getString("summary"), MappingSummary.class))
                .optional();
    }

    /** Returns whether the upload existed. Of two concurrent confirmations, only one gets true. */
    public boolean delete(@Nullable UUID id) {
        return jdbc.sql("DELETE FROM spreadsheet_upload WHERE id = ? AND person = ?")
                        .param(id)
                        .param(currentUser.person())
                        .update()
                > 0;
    }

    /** Deletes the uploads of all users. An erasure needs this, because any file may name the erased person. */
    public void deleteAll() {
        jdbc.sql("DELETE FROM spreadsheet_upload").update();
    }

    @OnTheHour
    public void deleteExpired() {
        jdbc.sql("DELETE FROM spreadsheet_upload WHERE at < ?")
                .param(Timestamp.from(clock.instant().minus(RETENTION)))
                .update();
    }

    private String answersJson(Upload upload) {
        return json.writeValueAsString(upload.mapping().answers());
    }

    private String summaryJson(Upload upload) {
        return json.writeValueAsString(MappingSummary.of(upload.mapping()));
    }

    private static NotFound notFound() {
        return new NotFound("problem.import-not-found");
    }
}
