package org.hito.workflow.task;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.EntityTags;
import org.hito.command.FormVersion;
import org.hito.command.Target;
import org.hito.form.FormDataValidator;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores the current user's drafts of forms that belong to a command instead of a task, one per form and subject. */
@Component
public class StartDrafts {

    /** @param version of the record that the draft edits, when its form was opened */
    @Schema(name = "FormDraft")
    public record Draft(ObjectNode data, Instant savedAt, @JsonIgnore @Nullable FormVersion version) {}

    private final FormCommands forms;
    private final FormSubmission submission;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final EntityTags tags;

    StartDrafts(
            FormCommands forms,
            FormSubmission submission,
            JdbcClient jdbc,
            JsonMapper json,
            CurrentUser currentUser,
            Clock clock,
            EntityTags tags) {
        this.forms = forms;
        this.submission = submission;
        this.jdbc = jdbc;
        this.json = json;
        this.currentUser = currentUser;
        this.clock = clock;
        this.tags = tags;
    }

    /** Returns the form if the user may run its command. */
    public TaskForms.PreparedForm form(String form, @Nullable UUID about) {
        return forms.form(form, about, false);
    }

    public Optional<Draft> find(TaskForms.PreparedForm preparedForm) {
        return jdbc.sql(
                        "SELECT data, saved_at, version FROM inbox_start_draft WHERE person = ? AND form = ? AND topic = ?")
                .params(
                        currentUser.person(),
                        preparedForm.schema().id(),
                        preparedForm.topic().toString())
                .query((row, n) -> new Draft(
                        FormDataValidator.carriedOver(
                                preparedForm.schema(), (ObjectNode) json.readTree(row.getString("data"))),
                        row.getTimestamp("saved_at").toInstant(),
                        FormVersion.parse(row.getString("version")).orElse(null)))
                .optional();
    }

    /** The draft for the API. Also sends its ETag. */
    public Optional<Draft> readable(TaskForms.PreparedForm preparedForm) {
        Optional<Draft> draft = find(preparedForm);
        draft.ifPresent(it -> tags.send(it.data()));
        return draft.map(it -> new Draft(preparedForm.readable(it.data()), it.savedAt(), it.version()));
    }

    /** Saves a draft from the REST API. Types are checked, completeness is not. */
    @Transactional
    public void saveChecked(TaskForms.PreparedForm preparedForm, @Nullable ObjectNode data) {
        tags.replace(
                Target.of(currentUser.person()),
                () -> find(preparedForm).map(Draft::data).orElse(null),
                () -> {
                    ObjectNode accepted = submission.acceptDraft(
                            preparedForm.schema(), FormSubmission.required(data), preparedForm.initial());
                    save(preparedForm, accepted);
                    return accepted;
                });
    }

    /** Saves a draft from the page exactly as typed, including invalid values. */
    @Transactional
    public void save(TaskForms.PreparedForm preparedForm, ObjectNode typed) {
        save(preparedForm, typed, FormVersion.sent().orElse(null));
    }

    @Transactional
    void save(TaskForms.PreparedForm preparedForm, ObjectNode typed, @Nullable FormVersion version) {
        jdbc.sql(
                        """
                        INSERT INTO inbox_start_draft (person, form, topic, data, saved_at, version) VALUES (?, ?, ?, ?, ?, ?)
                        ON CONFLICT (person, form, topic)
                          DO UPDATE
                        SET data = excluded.data, saved_at = excluded.saved_at, version = excluded.version
                        """)
                .params(
                        currentUser.person(),
                        preparedForm.schema().id(),
                        preparedForm.topic().toString(),
                        typed.toString(),
                        Timestamp.from(clock.instant()))
                .param(Objects.toString(version, null))
                .update();
    }

    @Transactional
    public void drop(TaskForms.PreparedForm preparedForm) {
        jdbc.sql("DELETE FROM inbox_start_draft WHERE person = ? AND form = ? AND topic = ?")
                .params(
                        currentUser.person(),
                        preparedForm.schema().id(),
                        preparedForm.topic().toString())
                .update();
    }
}
