package org.hito.workflow.task;

import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.FormData;
import org.hito.platform.CurrentActor;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the acting person has typed so far into a start form, one draft for each thing that it is about. */
@Component
public class StartDrafts {

    /** A draft and when it was kept. */
    @Schema(name = "FormDraft")
    public record Draft(ObjectNode data, Instant savedAt) {}

    private final FormCommands forms;
    private final FormSubmission submission;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentActor currentActor;
    private final Clock clock;

    StartDrafts(
            FormCommands forms,
            FormSubmission submission,
            JdbcClient jdbc,
            JsonMapper json,
            CurrentActor currentActor,
            Clock clock) {
        this.forms = forms;
        this.submission = submission;
        this.jdbc = jdbc;
        this.json = json;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** The form, for those who may begin what it begins. */
    public TaskForms.Handed handed(String form, @Nullable UUID about) {
        return forms.form(form, about, false);
    }

    public Optional<Draft> find(TaskForms.Handed handed) {
        return jdbc.sql("SELECT data, saved_at FROM inbox_start_draft WHERE person = ? AND form = ? AND topic = ?")
                .params(
                        currentActor.person(),
                        handed.schema().id(),
                        handed.topic().toString())
                .query((row, n) -> new Draft(
                        FormData.carriedOver(handed.schema(), (ObjectNode) json.readTree(row.getString("data"))),
                        row.getTimestamp("saved_at").toInstant()))
                .optional();
    }

    /** What a program may go on with. */
    public Optional<Draft> readable(TaskForms.Handed handed) {
        return find(handed).map(it -> new Draft(handed.readable(it.data()), it.savedAt()));
    }

    /** What a program sends: types are checked, completeness is not. */
    @Transactional
    public void keepChecked(TaskForms.Handed handed, @Nullable ObjectNode data) {
        keep(handed, submission.acceptDraft(handed.schema(), FormSubmission.required(data), handed.initial()));
    }

    /** What somebody has typed, just as it stands: also what is wrong is not lost. */
    @Transactional
    public void keep(TaskForms.Handed handed, ObjectNode typed) {
        jdbc.sql(
                        """
                        INSERT INTO inbox_start_draft (person, form, topic, data, saved_at) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (person, form, topic)
                          DO UPDATE SET data = excluded.data, saved_at = excluded.saved_at
                        """)
                .params(
                        currentActor.person(),
                        handed.schema().id(),
                        handed.topic().toString(),
                        typed.toString(),
                        Timestamp.from(clock.instant()))
                .update();
    }

    @Transactional
    public void drop(TaskForms.Handed handed) {
        jdbc.sql("DELETE FROM inbox_start_draft WHERE person = ? AND form = ? AND topic = ?")
                .params(
                        currentActor.person(),
                        handed.schema().id(),
                        handed.topic().toString())
                .update();
    }
}
