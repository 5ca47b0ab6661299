package org.hito.workflow.task;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hito.form.FormData;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.FormSchema.AskedBeside;
import org.hito.form.FormView;
import org.hito.platform.Permission;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.known.KnownAnswers;
import org.hito.workflow.known.KnownAnswers.Known;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The form of a task as it is handed out: the schema its model was drawn with, its options, what it begins with; and how it is taken
 * back, by the schema and the handler.
 */
@Component
public class TaskForms {

    /**
     * @param schema complete, in the reader's language
     * @param initial what the form begins with; read-only fields take their value from here
     * @param data the draft if there is one, as it was typed, else {@code initial}
     * @param topic of a start form
     * @param known answers that were given in another form, by path of the field
     */
    public record Handed(
            DeployedForm form,
            FormSchema schema,
            ObjectNode initial,
            ObjectNode data,
            Topic topic,
            Map<String, FormView.Known> known) {

        /** Form and version as the trail names it. */
        public String reference() {
            return form.reference();
        }

        /** The same form about what was chosen before: the field offers it alone and begins with it. */
        public Handed choosing(String field, FormOption chosen) {
            return new Handed(
                    form,
                    schema.withChoice(field, List.of(chosen)),
                    initial.deepCopy().put(field, chosen.value()),
                    data.deepCopy().put(field, chosen.value()),
                    topic.choosing(chosen.value()),
                    known);
        }

        /** Like {@link #choosing}, but returns this form if the field has no option with that value. */
        public Handed choosingIfOffered(String field, @Nullable String value) {
            return schema.field(field).stream()
                    .flatMap(it -> it.options().stream())
                    .filter(it -> it.value().equals(value))
                    .findFirst()
                    .map(it -> choosing(field, it))
                    .orElse(this);
        }

        /** The same form with no more than the first options of a choice of several, and with help that says so. */
        public Handed offeringFirst(String field, int most, String help) {
            List<FormOption> first = schema.field(field).orElseThrow().options().stream()
                    .limit(most)
                    .toList();
            Set<String> values = first.stream().map(FormOption::value).collect(Collectors.toSet());
            return new Handed(
                    form,
                    schema.withChoice(field, first).helping(field, help),
                    among(initial, field, values),
                    among(data, field, values),
                    topic,
                    known);
        }

        private static ObjectNode among(ObjectNode answers, String field, Set<String> values) {
            ObjectNode fewer = answers.deepCopy();
            if (fewer.get(field) instanceof ArrayNode chosen) {
                chosen.removeIf(it -> !values.contains(it.asString()));
            }
            return fewer;
        }

        /** The same form, beginning with what is known already and nothing else. */
        public Handed knowing(ObjectNode answers) {
            return new Handed(form, schema, initial, FormData.overlay(schema, answers, initial), topic, known);
        }

        /** The same about what was chosen before. */
        public Handed about(UUID chosen, ObjectNode known) {
            return about(chosen.toString(), known);
        }

        /** The same about something that has no id. Its draft is its own: what was begun about another one does not come in its place. */
        public Handed about(String chosen, ObjectNode known) {
            return knowing(known).on(topic.choosing(chosen));
        }

        /** The same form with answers that are only shown. */
        public Handed showing(List<String> fields) {
            return new Handed(form, schema.showing(fields), initial, data, topic, known);
        }

        /** The same form, asking for one thing more. */
        public Handed asking(AskedBeside question) {
            return new Handed(form, schema.asking(question), initial, data, topic, known);
        }

        /** The same form with a changed schema. */
        public Handed offering(FormSchema other) {
            return new Handed(form, other, initial, data, topic, known);
        }

        /** The same form with the draft of that topic. */
        public Handed on(Topic other) {
            return new Handed(form, schema, initial, data, other, known);
        }

        /** What a program can go on with: a draft holds what was typed, and that may be of the wrong type. */
        public ObjectNode readable() {
            return data.equals(initial) ? data : readable(data);
        }

        ObjectNode readable(ObjectNode typed) {
            return FormData.check(schema, typed, initial, FormData.Mode.DRAFT).data();
        }
    }

    private static final Known NOTHING = new Known(JsonNodeFactory.instance.objectNode(), Map.of(), Map.of());

    private final DeployedForms forms;
    private final FormTextSource texts;
    private final FormSubmission submission;
    private final KnownAnswers knownAnswers;
    private final ReadOnlyAnswers readOnlyAnswers;
    private final JsonMapper json;
    private final Map<String, FormHandler<?>> handlers;
    private final UnavailableTasks unavailable;
    private final RepeatedDecisions decisions;
    private final Map<String, FormSchema> translated = new ConcurrentHashMap<>();

    TaskForms(
            DeployedForms forms,
            FormTextSource texts,
            FormSubmission submission,
            KnownAnswers knownAnswers,
            ReadOnlyAnswers readOnlyAnswers,
            JsonMapper json,
            List<FormHandler<?>> handlers,
            UnavailableTasks unavailable,
            RepeatedDecisions decisions) {
        this.forms = forms;
        this.texts = texts;
        this.submission = submission;
        this.knownAnswers = knownAnswers;
        this.readOnlyAnswers = readOnlyAnswers;
        this.json = json;
        this.handlers = handlers.stream().collect(Collectors.toMap(FormHandler::formId, Function.identity()));
        this.unavailable = unavailable;
        this.decisions = decisions;
    }

    /** Whether all that followed from a form follows again from other answers. */
    public boolean correctable(String form) {
        return handler(form).map(FormHandler::correctable).orElse(true);
    }

    /** Nothing of what is typed in the form of this task is kept with it. */
    boolean secret(TaskRow row) {
        // Whatever may not be stored as an answer or a draft may not be stored as a fingerprint either.
        boolean secret =
                handler(row.form()).filter(it -> it.secret(row.facts())).isPresent();
        if (secret) {
            Idempotency.inputIsSecret();
        }
        return secret;
    }

    Optional<FormHandler<?>> handler(String form) {
        return Optional.ofNullable(handlers.get(form));
    }

    /** The form of a task, its options and initial data filled in. */
    Handed hand(TaskInHand task) {
        return hand(task, it -> localised(forms.latest(it)).title());
    }

    /** The same to hold answers against: nobody reads there which form has asked before, so it is not looked up. */
    Handed takeBack(TaskInHand task) {
        return hand(task, it -> it);
    }

    private Handed hand(TaskInHand task, UnaryOperator<String> title) {
        return unavailable.prepare(task.row(), () -> prepare(task, title));
    }

    private Handed prepare(TaskInHand task, UnaryOperator<String> title) {
        TaskRow row = task.row();
        DeployedForm form = forms.of(row.processDefinition(), row.form());
        Optional<FormHandler<?>> handler = handler(row.form());
        FormPrefill prefill = handler.map(it -> it.prefill(row.facts())).orElse(FormPrefill.NONE);
        ObjectNode initial = handler.map(FormHandler::beginsWithLastEntry).orElse(true)
                ? entered(task, form.schema())
                : json.createObjectNode();
        handler.ifPresent(it -> initial.remove(it.decidedAnew()));
        if (handler.isEmpty()) {
            decisions.clear(initial, form.schema(), row);
            readOnlyAnswers.fill(initial, form.schema(), row.businessKey());
        }
        Known known = known(task, form.schema(), title);
        known.data().properties().stream()
                .filter(it -> !initial.has(it.getKey()))
                .forEach(it -> initial.set(it.getKey(), it.getValue()));
        Handed handed = handed(form, prefill, initial, task.draft(), new Topic(null, null), known);
        return handler.map(it -> handed.offering(it.offered(row.facts(), handed.schema())))
                .orElse(handed);
    }

    /** What other forms have asked already; whoever filled in this one has seen it. */
    private Known known(TaskInHand task, FormSchema schema, UnaryOperator<String> title) {
        UUID initiative = task.row().initiative();
        return task.entered() != null || initiative == null ? NOTHING : knownAnswers.of(schema, initiative, title);
    }

    /** The answers, complete; refuses with everything that is wrong. */
    public FormSubmission.Accepted accept(TaskRow row, Handed handed, ObjectNode data) {
        return submission.accept(
                handed.schema(), data, handed.initial(), row.initiative(), answers -> handler(row.form())
                        .map(it -> it.between(row.facts(), answers))
                        .orElse(List.of()));
    }

    /** The few facts that a gateway reads. */
    public Map<String, Object> follow(TaskRow row, Handed handed, ObjectNode data) {
        return handler(row.form())
                .map(it -> handle(it, row.facts(), handed, data))
                .orElse(Map.of());
    }

    /** Refuses other answers that would undo what has happened since those before were given. */
    public void mustBeCorrectable(TaskRow row, Handed handed, ObjectNode before, ObjectNode after) {
        handler(row.form())
                .ifPresent(it -> correction(it, row.facts(), FormData.carriedOver(handed.schema(), before), after)
                        .require());
    }

    private <F> Permission correction(FormHandler<F> handler, TaskFacts task, ObjectNode before, ObjectNode after) {
        return handler.correction(
                task, submission.read(before, handler.type()), submission.read(after, handler.type()));
    }

    private <F> Map<String, Object> handle(FormHandler<F> handler, TaskFacts task, Handed handed, ObjectNode data) {
        F form = submission.read(data, handler.type());
        submission.refuse(handed.schema(), handler.check(task, form));
        return handler.submitted(task, form);
    }

    /** The newest version of a command's form, with its initial data and options. */
    public Handed blank(String formId, FormPrefill prefill, @Nullable UUID about) {
        return handed(forms.latest(formId), prefill, json.createObjectNode(), null, new Topic(about, null), NOTHING);
    }

    /** A form that was filled in before, with those answers. */
    public Handed again(DeployedForm form, FormPrefill prefill, ObjectNode answers, Topic topic) {
        return handed(form, prefill, FormData.carriedOver(form.schema(), answers), null, topic, NOTHING);
    }

    private Handed handed(
            DeployedForm form,
            FormPrefill prefill,
            ObjectNode initial,
            @Nullable String draft,
            Topic topic,
            Known known) {
        if (prefill.data() != null) {
            initial.setAll(prefill.data());
        }
        FormSchema schema = localised(form).withOptions(prefill.options());
        if (prefill.currency() != null) {
            schema = schema.inCurrency(prefill.currency());
        }
        for (var hidden : prefill.hidden().entrySet()) {
            schema = schema.hiding(hidden.getKey(), hidden.getValue());
        }
        for (var help : prefill.help().entrySet()) {
            schema = schema.helping(help.getKey(), help.getValue());
        }
        for (var offered : known.rows().entrySet()) {
            schema = schema.offering(offered.getKey(), offered.getValue());
        }
        for (var field : initial.properties()) {
            if (field.getValue().isArray()
                    && schema.field(field.getKey()).map(it -> it.rows() != null).orElse(false)
                    && !field.getValue().isEmpty()) {
                schema = schema.withRows(field.getKey(), field.getValue().size());
            }
        }
        ObjectNode data = draft == null ? initial.deepCopy() : (ObjectNode) json.readTree(draft);
        return new Handed(form, schema, initial, data, topic, known.told());
    }

    /** A deployed form never changes, so each is translated once. */
    private FormSchema localised(DeployedForm form) {
        Locale locale = LocaleContextHolder.getLocale();
        return translated.computeIfAbsent(
                form.deployment() + "/" + form.schema().id() + "/" + locale.getLanguage(),
                key -> form.schema().localised(texts.of(form, locale)));
    }

    /** What was entered in this form before stays; what a newer version no longer asks and boxes without tick are left out. */
    private ObjectNode entered(TaskInHand task, FormSchema schema) {
        if (task.entered() == null) {
            return json.createObjectNode();
        }
        ObjectNode initial = FormData.carriedOver(schema, (ObjectNode) json.readTree(task.entered()));
        initial.removeIf(it -> it.isBoolean() && !it.asBoolean());
        return initial;
    }
}
