package org.hito.workflow.task.command;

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
import org.hito.form.FormSources;
import org.hito.form.SourceValues;
import org.hito.platform.CurrentUser;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.DraftLocks;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stores the current user's drafts of forms that belong to a command instead of a task, one per form and subject. */
@Component
public class StartDrafts {

    @Schema(name = "FormDraft")
    public record DraftJson(ObjectNode data, Instant savedAt) {}

    /** @param version of the record that the draft edits, when its form was opened */
    record Stored(Draft draft, Instant savedAt, @Nullable FormVersion version) {}

    private final FormCommands forms;
    private final FormSubmission submission;
    private final DraftLocks locks;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final EntityTags tags;

    StartDrafts(
            FormCommands forms,
            FormSubmission submission,
            DraftLocks locks,
            JdbcClient jdbc,
            JsonMapper json,
            CurrentUser currentUser,
            Clock clock,
            EntityTags tags) {
        this.forms = forms;
        this.submission = submission;
        this.locks = locks;
        this.jdbc = jdbc;
        this.json = json;
        this.currentUser = currentUser;
        this.clock = clock;
        this.tags = tags;
    }

    /** Returns the form if the user may run its command. */
    public PreparedForm form(String form, @Nullable UUID about) {
        return forms.form(form, about, false);
    }

    public boolean exists(PreparedForm form) {
        return find(form).isPresent();
    }

    /** The draft, or else the record that it would edit. */
    public Draft current(PreparedForm form) {
        return find(form).map(Stored::draft).orElseGet(form::asDraft);
    }

    Optional<Stored> find(PreparedForm form) {
        UUID person = currentUser.person();
        return jdbc.sql("""
                        SELECT data, merge_state, saved_at, version FROM inbox_start_draft
                        WHERE person = ? AND form = ? AND topic = ?
                        """)
                .params(person, form.schema().id(), form.topic().toString())
                .query((row, n) -> new Stored(
                        read(form, row.getString("data"), row.getString("merge_state"), person),
                        row.getTimestamp("saved_at").toInstant(),
                        FormVersion.parse(row.getString("version")).orElse(null)))
                .optional();
    }

    /** A draft has source values only after {@link #follow}, and then follows its sources like that of a task. */
    private Draft read(PreparedForm form, String data, @Nullable String mergeState, UUID person) {
        ObjectNode answers = FormDataValidator.carriedOver(form.schema(), (ObjectNode) json.readTree(data));
        Draft draft = Draft.read(form.schema(), form.initial(), answers, mergeState, person);
        SourceValues seen = Draft.sourceValues(mergeState);
        return seen.equals(SourceValues.UNKNOWN)
                ? draft
                : draft.following(form.sources().having(seen));
    }

    /** The form's sources, with the choices that the user's draft has about them. */
    public FormSources sources(PreparedForm form) {
        return Optional.of(form)
                .filter(it -> !it.sources().isEmpty())
                .flatMap(this::find)
                .map(it -> it.draft().sources())
                .filter(it -> !it.isEmpty())
                .orElse(form.sources());
    }

    /** The draft for the API. Also sends its ETag. */
    public Optional<DraftJson> readable(PreparedForm form) {
        Optional<Stored> stored = find(form);
        stored.ifPresent(it -> tags.send(it.draft().data()));
        return stored.map(it -> new DraftJson(form.readable(it.draft().data()), it.savedAt()));
    }

    /** Replaces the whole draft, for the REST API. Types are checked, completeness is not. */
    @Transactional
    public void saveChecked(PreparedForm form, @Nullable ObjectNode data) {
        lock(form);
        tags.replace(
                Target.of(currentUser.person()),
                () -> find(form).map(it -> it.draft().data()).orElse(null),
                () -> {
                    ObjectNode accepted =
                            submission.acceptDraft(form.schema(), FormSubmission.required(data), form.initial());
                    replace(form, accepted);
                    return accepted;
                });
    }

    /** Replaces the whole draft with unchecked answers. */
    @Transactional
    public void replace(PreparedForm form, ObjectNode data) {
        write(form.schema().id(), form.topic().toString(), data, null, null);
    }

    /** Merges a page's changes into the draft exactly as typed, including invalid values. */
    @Transactional
    Merged save(PreparedForm form, DraftInput input) {
        lock(form);
        Draft stored = find(form).map(Stored::draft).orElse(null);
        Merged merged = input.mergeInto(stored, currentUser.person());
        if (input.mustStore(merged, stored)) {
            write(form, merged.draft(), FormVersion.sent().orElse(null));
        }
        return merged;
    }

    /** Like {@link #save}, for changes from another form's page. They are merged with the record if there is no draft. */
    @Transactional
    public Merged adopt(PreparedForm form, DraftInput input) {
        lock(form);
        Optional<Stored> stored = find(form);
        Merged merged = input.mergeInto(stored.map(Stored::draft).orElseGet(form::asDraft), currentUser.person());
        write(form, merged.draft(), stored.map(Stored::version).orElseGet(() -> StaleForm.version(form)));
        return merged;
    }

    /** Like {@link #save}, and then takes what has changed in the sources of a completed step. */
    @Transactional
    void follow(PreparedForm form, DraftInput input) {
        Draft followed =
                save(form, input).following(form.sources(), input.page()).draft();
        write(form, followed, FormVersion.sent().orElse(null));
    }

    /** Moves the draft to the record's current version, which the user is about to see. */
    @Transactional
    StaleForm.Merge rebase(StaleForm stale, Draft typed) {
        StaleForm.Merge merge = stale.merge(typed, currentUser.person());
        write(merge.current(), merge.draft(), StaleForm.version(merge.current()));
        return merge;
    }

    private void lock(PreparedForm form) {
        locks.lock(currentUser.person() + "/" + form.schema().id() + "/" + form.topic());
    }

    private void write(PreparedForm form, Draft draft, @Nullable FormVersion version) {
        write(form.schema().id(), form.topic().toString(), draft.data(), draft.mergeState(), version);
    }

    void write(String form, String topic, ObjectNode data, @Nullable String mergeState, @Nullable FormVersion version) {
        jdbc.sql("""
                        INSERT INTO inbox_start_draft (person, form, topic, data, saved_at, merge_state, version)
                        VALUES (?, ?, ?, ?, ?, ?, ?)
                        ON CONFLICT (person, form, topic) DO UPDATE SET data = excluded.data, saved_at = excluded.saved_at,
                          merge_state = excluded.merge_state, version = excluded.version
                        """)
                .params(currentUser.person(), form, topic, data.toString(), Timestamp.from(clock.instant()))
                .param(mergeState)
                .param(Objects.toString(version, null))
                .update();
    }

    /** Discards the draft, unless it has changes that the page has not shown. Then it saves, and returns the result. */
    @Transactional
    Optional<Merged> dropUnlessChanged(PreparedForm form, DraftInput input) {
        Optional<Merged> changed = find(form)
                .filter(it -> !input.hasShown(it.draft()))
                .map(it -> save(form, input))
                .filter(Merged::hasNews);
        if (changed.isEmpty()) {
            drop(form);
        }
        return changed;
    }

    @Transactional
    public void drop(PreparedForm form) {
        jdbc.sql("DELETE FROM inbox_start_draft WHERE person = ? AND form = ? AND topic = ?")
                .params(currentUser.person(), form.schema().id(), form.topic().toString())
                .update();
    }
}
