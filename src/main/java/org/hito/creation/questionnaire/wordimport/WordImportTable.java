package org.hito.creation.questionnaire.wordimport;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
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

/** Stores what was read from the current user's uploads. The files themselves are not kept. */
@Component
class WordImportTable {

    private static final Duration RETENTION = Duration.ofDays(7);

    /** @param result null until it is confirmed */
    record Upload(
            UUID id,
            String export,
            String fileName,
            ReturnedFile file,
            @Nullable WordImport result) {}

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
        return jdbc.sql("""
                        SELECT export, file_name, content, result FROM creation_word_import
                        WHERE id = ? AND initiative = ? AND phase = ? AND person = ?
                        """)
                .params(id, initiative, phase.name(), currentUser.person())
                .query((row, _) -> new Upload(
                        id,
                        row.getString("export"),
                        row.getString("file_name"),
                        json.readValue(row.getString("content"), ReturnedFile.class),
                        row.getString("result") instanceof String result
                                ? json.readValue(result, WordImport.class)
                                : null))
                .optional();
    }

    void confirm(WordImport result) {
        jdbc.sql("UPDATE creation_word_import SET result = ? WHERE id = ?")
                .params(json.writeValueAsString(result), result.id())
                .update();
    }

    /** Any upload may name the erased person. */
    @EventListener(DataErased.class)
    void deleteAll() {
        jdbc.sql("DELETE FROM creation_word_import").update();
    }

    @OnTheHour
    public void deleteExpired() {
        jdbc.sql("DELETE FROM creation_word_import WHERE uploaded_at < ?")
                .param(Timestamp.from(clock.instant().minus(RETENTION)))
                .update();
    }
}
