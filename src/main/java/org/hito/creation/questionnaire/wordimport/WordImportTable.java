package org.hito.creation.questionnaire.wordimport;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.erasure.DataErased;
import org.hito.initiative.Phase;
import org.hito.platform.CurrentUser;
import org.hito.platform.scheduling.OnTheHour;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores what was read from uploads. The files themselves are not kept. */
@Component
class WordImportTable {

    private static final Duration RETENTION = Duration.ofDays(7);

    /** @param result null until it is confirmed */
    record Upload(
            UUID id,
            String export,
            String fileName,
            ReturnedFile file,
            @Nullable Result result) {}

    /** @param sent by form, including the steps that only an earlier version of the file has written */
    record Result(WordImport shown, Map<String, Sent> sent) {}

    /** @param draft see {@link ImportTargets.Writable} */
    record Sent(String draft, ObjectNode answers) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentUser currentUser;
    private final Clock clock;

    WordImportTable(JdbcClient jdbc, JsonMapper json, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    void add(UUID initiative, Phase phase, Upload upload) {
        jdbc.sql("""
                        INSERT INTO creation_word_import (id, initiative, export, phase, person, file_name, content, uploaded_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(upload.id(), initiative, upload.export(), phase.name(), currentUser.person(), upload.fileName())
                .params(json.writeValueAsString(upload.file()), Timestamp.from(clock.instant()))
                .update();
    }

    Optional<Upload> find(UUID initiative, Phase phase, UUID id) {
        return jdbc.sql(
                        "SELECT * FROM creation_word_import WHERE id = ? AND initiative = ? AND phase = ? AND person = ?")
                .params(id, initiative, phase.name(), currentUser.person())
                .query(this::upload)
                .optional();
    }

    /** Anybody's confirmed files of one download, the newest first. */
    List<Upload> confirmed(UUID initiative, String export) {
        return jdbc.sql("""
                        SELECT * FROM creation_word_import WHERE initiative = ? AND export = ? AND result IS NOT NULL
                        ORDER BY position DESC LIMIT 20
                        """).params(initiative, export).query(this::upload).list();
    }

    private Upload upload(ResultSet row, int number) throws SQLException {
        return new Upload(
                row.getObject("id", UUID.class),
                row.getString("export"),
                row.getString("file_name"),
                json.readValue(row.getString("content"), ReturnedFile.class),
                row.getString("result") instanceof String result ? json.readValue(result, Result.class) : null);
    }

    void confirm(UUID id, Result result) {
        jdbc.sql("UPDATE creation_word_import SET result = ?, position = DEFAULT WHERE id = ?")
                .params(json.writeValueAsString(result), id)
                .update();
    }

    /** Any upload may name the erased person. */
    @EventListener(DataErased.class)
    void deleteAll() {
        jdbc.sql("DELETE FROM creation_word_import").update();
    }

    /** A confirmed one stays as long as its export. */
    @OnTheHour
    public void deleteExpired() {
        jdbc.sql("DELETE FROM creation_word_import WHERE result IS NULL AND uploaded_at < ?")
                .param(Timestamp.from(clock.instant().minus(RETENTION)))
                .update();
    }
}
