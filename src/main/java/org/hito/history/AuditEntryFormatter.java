package org.hito.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.EraseValues;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.LogAuditEvents;
import org.hito.document.DocumentView;
import org.hito.form.FormDocument;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.initiative.document.ReadDocument;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats the data of an audit entry for display: forms by the schema with which they were filled in, other data as label
 * and value.
 */
@Component
public class AuditEntryFormatter {

    /**
     * One value of an entry.
     *
     * @param before null if the entry does not record it; empty if there was no value
     * @param technical whether it matters only for verifying the log
     */
    public record Line(String key, String label, @Nullable String before, String after, boolean technical) {

        Line(String key, String label, @Nullable String before, String after) {
            this(key, label, before, after, false);
        }

        private Line(String key, @Nullable String before, String after) {
            this(key, key, before, after);
        }

        private Line open() {
            return AuditNames.isIds(after) || FINGERPRINT.matcher(after).matches()
                    ? this
                    : new Line(key, label, before, after);
        }

        /** Whether the entry records a change in which this value stayed the same. */
        public boolean same() {
            return after.equals(before);
        }
    }

    /** The hashes of all forms and models, which nobody reads; a version's page reports any mismatch. */
    private static final String MODELS = "models";

    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{64}");

    /** A document's path, which adds nothing to its name. */
    private static final Pattern PLACE_OF_PAPER = Pattern.compile("papers\\[\\d+]\\.path");

    private static final String REPEATED = "values";

    /** The keys that identify the form that was filled in. */
    private static final Set<String> FORM = Set.of("task", "form");

    /** Sorts money received or spent before the pledge. */
    private static final Comparator<String> MOVEMENT_FIRST =
            Comparator.comparing((String key) -> !key.equals("moved")).thenComparing(Comparator.naturalOrder());

    private static final Set<String> SENTENCE = Set.of("key", "arguments");

    private final History history;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final ReadDocument documents;
    private final AuditNames names;
    private final EntryLabels labels;
    private final AuditValueFormatter values;
    private final ModelElementLabels modelElementLabels;
    private final CorrectionFormatter corrections;
    private final MessageSource messages;

    AuditEntryFormatter(
            History history,
            FormEntries entries,
            DeployedForms forms,
            FormTextSource texts,
            ReadDocument documents,
            AuditNames names,
            EntryLabels labels,
            AuditValueFormatter values,
            ModelElementLabels modelElementLabels,
            CorrectionFormatter corrections,
            MessageSource messages) {
        this.history = history;
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
        this.documents = documents;
        this.names = names;
        this.labels = labels;
        this.values = values;
        this.modelElementLabels = modelElementLabels;
        this.corrections = corrections;
        this.messages = messages;
    }

    /** The form that was submitted with a task, empty if there is none. */
    public List<FormValue> form(String task) {
        return entries.ofTask(task).map(this::form).orElse(List.of());
    }

    private List<FormValue> form(FormEntry entry) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForm form = forms.in(entry.deployment(), entry.form());
        return chosen(FormValues.of(
                form.schema().localised(texts.of(form, locale)), entry.data(), this::document, messages, locale));
    }

    /** Stored values, with the labels of their form. */
    public List<FormValue> values(FormSchema schema, ObjectNode data) {
        return FormValues.of(schema, data, this::document, messages, LocaleContextHolder.getLocale());
    }

    /** Adds labels for the options that were passed with the task, which the form itself lacks. */
    private List<FormValue> chosen(List<FormValue> read) {
        return read.stream()
                .map(it -> new FormValue(
                        it.path(),
                        it.label(),
                        it.kind(),
                        it.kind() == FormValue.Kind.CHOICE
                                ? values.formatChoice(last(it.path()), it.text())
                                : it.text(),
                        it.items(),
                        it.documents(),
                        it.columns(),
                        it.rows().stream().map(this::chosen).toList(),
                        chosen(it.inside())))
                .toList();
    }

    private Optional<FormDocument> document(String id) {
        return documents.find(id).map(it -> new FormDocument(id, it.name(), size(it), "/documents/" + id));
    }

    private static String size(DocumentView document) {
        return Math.max(1, document.size() / 1024) + " KB";
    }

    /** Formats all data of an entry except a form, which {@link #form} handles. Corrected values come first. */
    public List<Line> lines(HistoryEntry entry) {
        return EraseValues.erasedIn(entry)
                .flatMap(it -> history.entry(new AuditStream(entry.stream()), it))
                .map(it -> repeating(entry, it))
                .orElseGet(() -> plain(entry, it -> true));
    }

    /** Only the values that the entry changed. */
    List<Line> changedLines(HistoryEntry entry) {
        return plain(entry, it -> it.before != null && !it.same());
    }

    /**
     * Formats an erasure entry. The values that it repeats are labelled as in the original entry, and a form by its
     * questions.
     */
    private List<Line> repeating(HistoryEntry entry, HistoryEntry other) {
        Map<String, @Nullable Object> own = new HashMap<>(Objects.requireNonNullElse(entry.data(), Map.of()));
        if (!(own.remove(REPEATED) instanceof Map<?, ?> values)) {
            return plain(entry, it -> true);
        }
        Map<String, @Nullable Object> shownData = new HashMap<>(Objects.requireNonNullElse(other.data(), Map.of()));
        shownData.keySet().retainAll(FORM);
        values.forEach((key, value) -> shownData.put(String.valueOf(key), value));
        List<Line> filled = corrections.filled(other.with(shownData));
        if (!filled.isEmpty()) {
            shownData.remove("data");
        }
        return Stream.concat(
                        plain(entry.with(own), it -> true).stream(),
                        // erased values are the subject of this entry, so they are not hidden as technical
                        Stream.concat(filled.stream(), plain(other.with(shownData), it -> true).stream())
                                .map(Line::open))
                .filter(it -> !FORM.contains(it.key) || values.containsKey(it.key))
                .distinct()
                .toList();
    }

    private List<Line> plain(HistoryEntry entry, Predicate<Line> wanted) {
        List<Line> corrected = corrections.lines(entry);
        List<Line> lines = new ArrayList<>();
        Map<String, @Nullable Object> entered = Objects.requireNonNullElse(entry.data(), Map.of());
        Map<String, @Nullable Object> data = new TreeMap<>(MOVEMENT_FIRST);
        data.putAll(
                entry.event().equals(LogAuditEvents.ACCESS_REFUSED)
                        ? values.describeRejection(entered)
                        : BeforeAfterPairs.joined(entry.event(), modelElementLabels.in(entered, entry.reference())));
        boolean form = entry.event().equals(WorkflowAuditEvents.TASK_SUBMITTED) || !corrected.isEmpty();
        data.forEach((key, value) -> {
            if (!(form && key.equals("data")) && !key.equals(MODELS)) {
                add(lines, entry.event(), key, value);
            }
        });
        return Stream.concat(
                        corrected.stream(),
                        named(entry.event(), lines.stream().filter(wanted).toList()).stream())
                .toList();
    }

    /** Replaces ids with names. An id without a name is marked as technical. */
    private List<Line> named(String event, List<Line> lines) {
        Map<UUID, String> known = names.all(lines.stream()
                .flatMap(it -> Stream.of(Objects.requireNonNullElse(it.before, ""), it.after))
                .filter(AuditNames::isIds)
                .flatMap(AuditNames::ids)
                .collect(Collectors.toSet()));
        Set<List<String>> seen = new HashSet<>();
        return lines.stream()
                .map(it -> {
                    EntryLabels.Label label = labels.of(event, it.key);
                    String after = AuditNames.withNames(it.after, known);
                    return new Line(
                            it.key,
                            label.words(),
                            it.before == null ? null : AuditNames.withNames(it.before, known),
                            after,
                            // a changed value is the subject of the entry, so it is not hidden as technical
                            label.technical() && (it.before == null || it.same()) || AuditNames.isIds(after));
                })
                // two keys with the same label may have the same value
                .filter(it -> seen.add(List.of(it.label, Objects.requireNonNullElse(it.before, ""), it.after)))
                .toList();
    }

    private void add(List<Line> lines, String event, String key, @Nullable Object value) {
        if (value instanceof Map<?, ?> change && change.containsKey("after") && change.containsKey("before")) {
            lines.addAll(changes(event, key, change.get("before"), change.get("after")));
        } else if (value instanceof Map<?, ?> sentence && sentence.keySet().equals(SENTENCE)) {
            lines.add(new Line(key, null, message(sentence)));
        } else if (value instanceof Map<?, ?> inside) {
            inside.forEach((name, part) -> add(lines, event, key + "." + name, part));
        } else if (value instanceof List<?> list && list.stream().anyMatch(Map.class::isInstance)) {
            for (int i = 0; i < list.size(); i++) {
                add(lines, event, key + "[" + (i + 1) + "]", list.get(i));
            }
        } else {
            String formatted = value == null ? "" : values.of(event, last(key), value);
            if (!formatted.isEmpty() && !PLACE_OF_PAPER.matcher(key).matches()) {
                lines.add(new Line(key, null, formatted));
            }
        }
    }

    /** Renders a stored message key and its arguments in the user's language. */
    private String message(Map<?, ?> sentence) {
        Object[] arguments = sentence.get("arguments") instanceof List<?> list ? list.toArray() : new Object[0];
        String key = String.valueOf(sentence.get("key"));
        // the entry may have been tampered with, and its page must still render to report that
        return Objects.requireNonNull(messages.getMessage(key, arguments, key, LocaleContextHolder.getLocale()));
    }

    private List<Line> changes(String event, String key, @Nullable Object before, @Nullable Object after) {
        if (!(before instanceof Map<?, ?>) && !(after instanceof Map<?, ?>)) {
            return List.of(new Line(key, values.of(event, last(key), before), values.of(event, last(key), after)));
        }
        Map<?, ?> then = before instanceof Map<?, ?> map ? map : Map.of();
        Map<?, ?> now = after instanceof Map<?, ?> map ? map : Map.of();
        return Stream.concat(now.keySet().stream(), then.keySet().stream())
                .distinct()
                .filter(it -> !Objects.equals(now.get(it), then.get(it)))
                .map(it -> new Line(
                        key + "." + it,
                        values.of(event, String.valueOf(it), then.get(it)),
                        values.of(event, String.valueOf(it), now.get(it))))
                .toList();
    }

    /** Returns the last segment of a key, without its row index. */
    private static String last(String key) {
        return key.substring(key.lastIndexOf('.') + 1).replaceFirst("\\[.*", "");
    }
}
