package org.hito.workflow.task.command;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the draft of a command that takes one text and has no form, beside the {@link StartDrafts}. A record has one draft for each
 * command, whoever wrote it. Callers check access.
 */
@Component
public class TextDrafts {

    public record TextDraft(String text, Instant savedAt) {}

    private static final String TEXT = "text";

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final StartDrafts drafts;

    TextDrafts(JdbcClient jdbc, JsonMapper json, StartDrafts drafts) {
        this.jdbc = jdbc;
        this.json = json;
        this.drafts = drafts;
    }

    public Optional<TextDraft> find(String command, UUID subject) {
        return jdbc.sql(
                        "SELECT data, saved_at FROM inbox_start_draft WHERE form = ? AND topic = ? ORDER BY saved_at DESC LIMIT 1")
                .params(command, subject.toString())
                .query((row, n) -> new TextDraft(
                        json.readTree(row.getString("data")).path(TEXT).asString(""),
                        row.getTimestamp("saved_at").toInstant()))
                .optional();
    }

    @Transactional
    public void save(String command, UUID subject, String text) {
        drop(command, subject);
        drafts.write(command, subject.toString(), json.createObjectNode().put(TEXT, text), null, null);
    }

    public void drop(String command, UUID subject) {
        jdbc.sql("DELETE FROM inbox_start_draft WHERE form = ? AND topic = ?")
                .params(command, subject.toString())
                .update();
    }
}
