package org.hito.workflow.task.form;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.form.FormDataValidator;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.FormSchema.ExtraQuestion;
import org.hito.form.FormSources;
import org.hito.form.FormView;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.form.SourceValues;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.SourceMerge;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.prefill.EarlierAnswerFinder;
import org.hito.workflow.prefill.EarlierAnswerFinder.Known;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.UnavailableTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prepares a task's form with its deployed schema, options and initial data, and processes its submission through the schema
 * and the form's handler.
 */
@Component
public class TaskForms {

    /**
     * A form that is ready to be shown.
     *
     * @param schema complete, in the user's language
     * @param initial the initial data; read-only fields take their value from here
     * @param data the draft as it was typed if there is one, else {@code initial}
     * @param topic the topic of a start form
     * @param known answers from other forms, by field path; only a page reads them
     * @param rowIds those of the initial rows
     * @param sources what its answers are carried from, with the values that belong to the initial data
     */
    public record PreparedForm(
            DeployedForm form,
            FormSchema schema,
            ObjectNode initial,
            ObjectNode data,
            StartFormSubject topic,
            Supplier<Map<String, FormView.PrefilledAnswer>> known,
            ListIds rowIds,
            FormSources sources) {

        /** The ids of the rows that the current request's page has sent. */
        private ListIds sentIds() {
            return SentRowIds.of(schema, initial);
        }

        /** The ids and source values to store with answers that replace the initial data. */
        public ListIds idsOf(ObjectNode submitted) {
            return idsOf(identified(submitted, null), sources);
        }

        /** @param followed with the source values of the draft that the answers were written in */
        ListIds idsOf(ObjectNode identified, FormSources followed) {
            return new ListIds(
                    ListIds.of(identified).byList(),
                    followed.isEmpty()
                            ? null
                            : SourceMerge.settled(schema, ListIds.NONE.identify(identified), followed));
        }

        /** Gives submitted rows the ids that their page sent, or else those of the same rows in the draft or the initial data. */
        public ObjectNode identified(ObjectNode submitted, @Nullable Draft draft) {
            ObjectNode sent = sentIds().applyTo(submitted);
            return RowNames.withIdsOf(
                    rowIds.applyTo(initial),
                    schema,
                    draft == null ? sent : RowNames.withIdsOf(draft.answers(), schema, sent));
        }

        /** Its sources with the values of the stored draft, or else of the initial data. */
        FormSources sourcesOf(@Nullable StoredDraft stored) {
            return stored == null ? sources : stored.sources(schema, sources);
        }

        /** The stored draft, or else the initial data, after following their sources. */
        public Draft draft(@Nullable StoredDraft stored) {
            return stored == null
                    ? Draft.of(schema, initial, rowIds.applyTo(initial)).following(sources)
                    : stored.read(schema, initial, rowIds, sources);
        }

        private PreparedForm withData(ObjectNode other) {
            return new PreparedForm(form, schema, initial, other, topic, known, rowIds, sources);
        }

        /** Returns the form and version as the audit log refers to them. */
        public String reference() {
            return form.reference();
        }

        /** Returns a copy in which the field has only the chosen option, preselected. */
        public PreparedForm choosing(String field, FormOption chosen) {
            return new PreparedForm(
                    form,
                    schema.withChoice(field, List.of(chosen)),
                    initial.deepCopy().put(field, chosen.value()),
                    data.deepCopy().put(field, chosen.value()),
                    topic.choosing(chosen.value()),
                    known,
                    rowIds,
                    sources);
        }

        /** Like {@link #choosing}, but returns this form if the field has no option with that value. */
        public PreparedForm choosingIfOffered(String field, @Nullable String value) {
            return schema.field(field).stream()
                    .flatMap(it -> it.options().stream())
                    .filter(it -> it.value().equals(value))
                    .findFirst()
                    .map(it -> choosing(field, it))
                    .orElse(this);
        }

        /** Returns a copy in which a multiple-choice field has only its first options, with a help text that says so. */
        public PreparedForm offeringFirst(String field, int most, String help) {
            List<FormOption> first = schema.field(field).orElseThrow().options().stream()
                    .limit(most)
                    .toList();
            Set<String> values = first.stream().map(FormOption::value).collect(Collectors.toSet());
            return new PreparedForm(
                    form,
                    schema.withChoice(field, first).withHelp(field, help),
                    among(initial, field, values),
                    among(data, field, values),
                    topic,
                    known,
                    rowIds,
                    sources);
        }

        private static ObjectNode among(ObjectNode answers, String field, Set<String> values) {
            ObjectNode fewer = answers.deepCopy();
            if (fewer.get(field) instanceof ArrayNode chosen) {
                chosen.removeIf(it -> !values.contains(it.asString()));
            }
            return fewer;
        }

        /** Returns a copy that starts with these answers instead of the draft. */
        public PreparedForm withAnswers(ObjectNode answers) {
            return new PreparedForm(
                    form,
                    schema,
                    initial,
                    FormDataValidator.overlay(schema, answers, initial),
                    topic,
                    known,
                    rowIds,
                    sources);
        }

        /** Returns a copy for a previously chosen record, starting with the known answers. */
        public PreparedForm about(UUID chosen, ObjectNode known) {
            return about(chosen.toString(), known);
        }

        /** Returns a copy for a choice that has no id. Each choice has its own draft. */
        public PreparedForm about(String chosen, ObjectNode known) {
            return withAnswers(known).on(topic.choosing(chosen));
        }

        /** Returns a copy in which these fields are read-only. */
        public PreparedForm withReadOnly(List<String> fields) {
            return new PreparedForm(form, schema.withReadOnly(fields), initial, data, topic, known, rowIds, sources);
        }

        /** Returns a copy with one extra question. */
        public PreparedForm withQuestion(ExtraQuestion question) {
            return new PreparedForm(
                    form, schema.withExtraQuestion(question), initial, data, topic, known, rowIds, sources);
        }

        /** The same form with a changed schema. */
        public PreparedForm withSchema(FormSchema other) {
            return new PreparedForm(form, other, initial, data, topic, known, rowIds, sources);
        }

        public PreparedForm withSources(FormSources other) {
            return new PreparedForm(form, schema, initial, data, topic, known, rowIds, other);
        }

        /** Returns a copy that uses the draft of another topic. */
        public PreparedForm on(StartFormSubject other) {
            return new PreparedForm(form, schema, initial, data, other, known, rowIds, sources);
        }

        /** Its data as a draft that no page has saved. */
        public Draft asDraft() {
            return Draft.of(schema, initial, rowIds.applyTo(data));
        }

        /** Returns the data for API clients, without draft values of the wrong type. */
        public ObjectNode readable() {
            return data.equals(initial) ? data : readable(data);
        }

        public ObjectNode readable(ObjectNode typed) {
            return FormDataValidator.check(schema, typed, initial, FormDataValidator.Mode.DRAFT)
                    .data();
        }
    }

    private final DeployedForms forms;
    private final FormTextSource texts;
    private final FormSubmission submission;
    private final EarlierAnswerFinder earlierAnswerFinder;
    private final ReadOnlyAnswers readOnlyAnswers;
    private final JsonMapper json;
    private final Map<String, FormHandler<?>> handlers;
    private final UnavailableTasks unavailable;
    private final RepeatedAnswers repeatedAnswers;
    private final Map<String, FormSchema> translated = new ConcurrentHashMap<>();

    TaskForms(
            DeployedForms forms,
            FormTextSource texts,
            FormSubmission submission,
            EarlierAnswerFinder earlierAnswerFinder,
            ReadOnlyAnswers readOnlyAnswers,
            JsonMapper json,
            List<FormHandler<?>> handlers,
            UnavailableTasks unavailable,
            RepeatedAnswers repeatedAnswers) {
        this.forms = forms;
        this.texts = texts;
        this.submission = submission;
        this.earlierAnswerFinder = earlierAnswerFinder;
        this.readOnlyAnswers = readOnlyAnswers;
        this.json = json;
        this.handlers = handlers.stream().collect(Collectors.toMap(FormHandler::formId, Function.identity()));
        this.unavailable = unavailable;
        this.repeatedAnswers = repeatedAnswers;
    }

    /** Whether the form's effects can be reapplied with other answers. */
    public boolean correctable(String form) {
        return handler(form).map(FormHandler::correctable).orElse(true);
    }

    /** Whether the answers to this task's form must not be stored. */
    public boolean secret(TaskRow row) {
        // Whatever may not be stored as an answer or a draft may not be stored as a fingerprint either.
        boolean secret =
                handler(row.form()).filter(it -> it.secret(row.facts())).isPresent();
        if (secret) {
            Idempotency.inputIsSecret();
        }
        return secret;
    }

    public Optional<FormHandler<?>> handler(String form) {
        return Optional.ofNullable(handlers.get(form));
    }

    /** The form of a task, with its options and initial data. A failure is reported as an incident. */
    PreparedForm prepare(LoadedTask task) {
        return unavailable.prepare(task.row(), () -> build(task));
    }

    /** The form of a task that the engine has not created, so that a failure is no incident. */
    public PreparedForm prepareAhead(LoadedTask task) {
        return build(task);
    }

    /** The title of a form in the user's language. */
    public String title(String form) {
        return localised(forms.latest(form)).title();
    }

    /** The form of a task without options and initial data, which a handler may no longer know once the task has ended. */
    public PreparedForm withoutData(TaskRow row) {
        DeployedForm form = forms.of(row.processDefinition(), row.form());
        return withEarlierAnswers(form, FormPrefill.NONE, json.createObjectNode(), new StartFormSubject(null, null));
    }

    private PreparedForm build(LoadedTask task) {
        TaskRow row = task.row();
        DeployedForm form = forms.of(row.processDefinition(), row.form());
        Optional<FormHandler<?>> handler = handler(row.form());
        FormPrefill prefill = handler.map(it -> it.prefill(row.facts())).orElse(FormPrefill.NONE);
        ObjectNode initial = handler.map(FormHandler::beginsWithLastEntry).orElse(true)
                ? entered(task, form.schema())
                : json.createObjectNode();
        handler.ifPresent(it -> initial.remove(it.neverPrefilled()));
        if (handler.isEmpty()) {
            repeatedAnswers.prefill(initial, form, row);
            readOnlyAnswers.fill(initial, form.schema(), row.businessKey());
        }
        Known known = known(task, form.schema());
        known.data().properties().stream()
                .filter(it -> !initial.has(it.getKey()))
                .forEach(it -> initial.set(it.getKey(), it.getValue()));
        PreparedForm preparedForm =
                handed(form, prefill, initial, task.draft(), new StartFormSubject(null, null), known);
        PreparedForm offered = handler.map(
                        it -> preparedForm.withSchema(it.offered(row.facts(), preparedForm.schema())))
                .orElse(preparedForm);
        return row.state() != TaskRow.State.OPEN || known.sources().isEmpty()
                ? offered
                : offered.withData(offered.draft(task.draft()).data());
    }

    /** Returns answers from earlier forms, unless this form was submitted before and the user has already seen them. */
    private Known known(LoadedTask task, FormSchema schema) {
        UUID initiative = task.row().initiative();
        if (initiative == null) {
            return Known.NOTHING;
        }
        String partOf = task.row().partOf();
        Known known = earlierAnswerFinder.find(schema, initiative, partOf, this::title);
        if (task.entered() == null) {
            return known;
        }
        return known.after(
                earlierAnswerFinder.followsDrafts(partOf)
                        ? known.sources().seen()
                        : Objects.requireNonNullElse(task.enteredIds().sources(), SourceValues.UNKNOWN));
    }

    /** Validates and returns the complete answers. Throws with all errors. */
    public FormSubmission.Accepted accept(TaskRow row, PreparedForm preparedForm, ObjectNode data) {
        return submission.accept(preparedForm.schema(), preparedForm.initial(), inspect(row, preparedForm, data));
    }

    public FormSubmission.Inspected inspect(TaskRow row, PreparedForm preparedForm, ObjectNode data) {
        ObjectNode sent = handler(row.form())
                .map(it -> it.completed(row.facts(), preparedForm.schema(), data))
                .orElse(data);
        return submission.inspect(
                preparedForm.schema(),
                repeatedAnswers.complete(sent, preparedForm, row),
                preparedForm.initial(),
                row.initiative(),
                answers -> handler(row.form())
                        .map(it -> it.validateAcrossFields(row.facts(), answers))
                        .orElse(List.of()));
    }

    /** Runs the form's handler and returns the process variables that gateways read. */
    public Map<String, Object> runHandler(TaskRow row, PreparedForm preparedForm, ObjectNode data, ListIds rowIds) {
        return handler(row.form())
                .map(it -> handle(it, row.facts(), preparedForm, data, rowIds))
                .orElse(Map.of());
    }

    private <F> Map<String, Object> handle(
            FormHandler<F> handler, TaskFacts task, PreparedForm preparedForm, ObjectNode data, ListIds rowIds) {
        F form = submission.read(data, handler.type());
        submission.rejectIfInvalid(preparedForm.schema(), handler.check(task, form));
        return handler.submitted(task, form, rowIds);
    }

    /** The newest version of a command's form, with its initial data and options. */
    public PreparedForm blank(String formId, FormPrefill prefill, @Nullable UUID about) {
        return handed(
                forms.latest(formId),
                prefill,
                json.createObjectNode(),
                null,
                new StartFormSubject(about, null),
                Known.NOTHING);
    }

    /** A form that was filled in before, with those answers. */
    public PreparedForm withEarlierAnswers(
            DeployedForm form, FormPrefill prefill, ObjectNode answers, StartFormSubject topic) {
        return handed(form, prefill, FormDataValidator.carriedOver(form.schema(), answers), null, topic, Known.NOTHING);
    }

    private PreparedForm handed(
            DeployedForm form,
            FormPrefill prefill,
            ObjectNode initial,
            @Nullable StoredDraft draft,
            StartFormSubject topic,
            Known known) {
        if (prefill.data() != null) {
            initial.setAll(prefill.data());
        }
        ListIds rowIds = ListIds.of(initial);
        initial.setAll(RowIds.removedFrom(initial));
        FormSchema schema = localised(form).withOptions(prefill.options());
        if (prefill.currency() != null) {
            schema = schema.inCurrency(prefill.currency());
        }
        for (var hidden : prefill.hidden().entrySet()) {
            schema = schema.hiding(hidden.getKey(), hidden.getValue());
        }
        for (var help : prefill.help().entrySet()) {
            schema = schema.withHelp(help.getKey(), help.getValue());
        }
        for (var offered : known.rows().entrySet()) {
            schema = schema.withDefault(offered.getKey(), offered.getValue());
        }
        for (var field : initial.properties()) {
            if (field.getValue().isArray()
                    && schema.field(field.getKey()).map(it -> it.rows() != null).orElse(false)
                    && !field.getValue().isEmpty()) {
                schema = schema.withRows(field.getKey(), field.getValue().size());
            }
        }
        ObjectNode data = draft == null ? initial.deepCopy() : draft.answers(schema, initial, json);
        return new PreparedForm(form, schema, initial, data, topic, known.told(), rowIds, known.sources());
    }

    /** A deployed form never changes, so each is translated once. */
    private FormSchema localised(DeployedForm form) {
        Locale locale = LocaleContextHolder.getLocale();
        return translated.computeIfAbsent(
                form.deployment() + "/" + form.schema().id() + "/" + locale.getLanguage(),
                key -> form.schema().localised(texts.of(form, locale)));
    }

    /** Returns the form's previous answers, without unticked checkboxes and fields that a newer version has removed. */
    private ObjectNode entered(LoadedTask task, FormSchema schema) {
        if (task.entered() == null) {
            return json.createObjectNode();
        }
        ObjectNode stored = (ObjectNode) json.readTree(task.entered());
        ObjectNode initial =
                ListIds.of(task.enteredIds().identify(stored)).applyTo(FormDataValidator.carriedOver(schema, stored));
        initial.removeIf(it -> it.isBoolean() && !it.asBoolean());
        return initial;
    }
}
