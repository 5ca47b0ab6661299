package org.hito.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.audit.HistoryEntry;
import org.hito.audit.SharedAuditEvents;
import org.hito.form.FormDocument;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.form.OpenSeats;
import org.hito.history.AuditEntryFormatter.Line;
import org.hito.initiative.document.ReadDocument;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Formats the changes of a form correction for display: labels instead of keys, and choices and dates as text. */
@Component
class CorrectionFormatter {

    /** The events whose data contain each field's old and new value, by field path. */
    private static final Set<String> EVENTS =
            Set.of(WorkflowAuditEvents.TASK_CORRECTED, SharedAuditEvents.INITIATIVE_REGISTRATION_CORRECTED);

    private static final Pattern ROW = Pattern.compile("([^.\\[]+)\\[(\\d+)]");

    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final ReadDocument documents;
    private final MessageSource messages;
    private final EntryLabels labels;
    private final JsonMapper json;

    CorrectionFormatter(
            FormEntries entries,
            DeployedForms forms,
            FormTextSource texts,
            ReadDocument documents,
            MessageSource messages,
            EntryLabels labels,
            JsonMapper json) {
        this.labels = labels;
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
        this.documents = documents;
        this.messages = messages;
        this.json = json;
    }

    /** Returns an empty list if the entry is not a correction, or the user may not see the changes. */
    List<Line> lines(HistoryEntry entry) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        if (!EVENTS.contains(entry.event()) || !(data.get("data") instanceof Map<?, ?> changes)) {
            return List.of();
        }
        FormSchema schema = schema(data);
        List<Line> lines = new ArrayList<>();
        changes.forEach((path, change) -> {
            if (change instanceof Map && !followsRename(schema, changes, String.valueOf(path))) {
                String key = String.valueOf(path);
                lines.add(new Line(
                        key,
                        label(schema, key),
                        side(schema, changes, key, "before"),
                        side(schema, changes, key, "after")));
            }
        });
        return lines;
    }

    /** Whether a reference changed only because the row that it names was renamed. Rows that moved have not been renamed. */
    private static boolean followsRename(FormSchema schema, Map<?, ?> changes, String path) {
        String named = schema.field(path).map(FormField::referencedField).orElse("");
        if (named.isEmpty()) {
            return false;
        }
        List<String> names = changes.keySet().stream()
                .map(String::valueOf)
                .filter(it -> ROW.matcher(it).replaceAll("$1").equals(named))
                .toList();
        List<String> before = names.stream()
                .map(it -> Objects.toString(value(changes, it, "before"), ""))
                .toList();
        List<String> after = names.stream()
                .map(it -> Objects.toString(value(changes, it, "after"), ""))
                .toList();
        String earlier = Objects.toString(value(changes, path, "before"), "");
        String later = Objects.toString(value(changes, path, "after"), "");
        return !earlier.isEmpty()
                && !later.isEmpty()
                && before.contains(earlier)
                && after.get(before.indexOf(earlier)).equals(later)
                && !after.contains(earlier)
                && !before.contains(later);
    }

    /** Formats the old or the new value of a change. */
    private String side(FormSchema schema, Map<?, ?> changes, String path, String side) {
        boolean unanswered = new OpenSeats(messages, locale())
                .isPositionOfNobody(schema, path, it -> Objects.toString(value(changes, it, side), ""));
        return unanswered ? "" : format(schema, path, value(changes, path, side));
    }

    private static @Nullable Object value(Map<?, ?> changes, String path, String side) {
        return changes.get(path) instanceof Map<?, ?> sides ? sides.get(side) : null;
    }

    /** Formats form answers that an entry repeats from another entry; empty if there are none. */
    List<Line> filled(HistoryEntry entry) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        if (EVENTS.contains(entry.event())
                || entry.reference() == null
                || !(data.get("data") instanceof Map<?, ?> answers)) {
            return List.of();
        }
        Map<String, @Nullable Object> form = new HashMap<>(data);
        form.putIfAbsent("form", entry.reference().replaceFirst(":\\d+$", ""));
        FormSchema schema = schema(form);
        List<Line> lines = new ArrayList<>();
        answers.forEach((key, answer) -> add(lines, schema, String.valueOf(key), answer));
        return lines;
    }

    private void add(List<Line> lines, FormSchema schema, String path, @Nullable Object answer) {
        if (answer instanceof Map<?, ?> section) {
            section.forEach((key, inside) -> add(lines, schema, path + "." + key, inside));
        } else if (answer instanceof List<?> rows && rows.stream().anyMatch(Map.class::isInstance)) {
            for (int i = 0; i < rows.size(); i++) {
                add(lines, schema, path + "[" + i + "]", rows.get(i));
            }
        } else {
            String formatted = format(schema, path, answer);
            if (!formatted.isEmpty()) {
                lines.add(new Line(path, label(schema, path), null, formatted));
            }
        }
    }

    /** Returns the form version that was filled in. The registration is not a task, so it uses its newest form. */
    private FormSchema schema(Map<String, @Nullable Object> data) {
        String name = String.valueOf(data.get("form"));
        DeployedForm form = Optional.ofNullable(data.get("task"))
                .flatMap(it -> entries.ofTask(String.valueOf(it)))
                .map(it -> forms.in(it.deployment(), it.form()))
                .orElseGet(() -> forms.latest(name));
        return form.schema().localised(texts.of(form, locale()));
    }

    /** "Actores 2 · Municipio" for a field of a row. */
    private String label(FormSchema schema, String path) {
        StringBuilder label = new StringBuilder();
        Matcher row = ROW.matcher(path);
        while (row.find()) {
            label.append(fieldLabel(schema, path.substring(0, row.end(1))))
                    .append(' ')
                    .append(Integer.parseInt(row.group(2)) + 1)
                    .append(" · ");
        }
        return label.append(fieldLabel(schema, path)).toString();
    }

    /** Values passed to a form with its task have no label in it, so a general label is used. */
    private String fieldLabel(FormSchema schema, String path) {
        return schema.field(path)
                .map(it -> it.label())
                .filter(it -> !it.isBlank())
                .orElseGet(() ->
                        labels.of(path.substring(path.lastIndexOf('.') + 1)).words());
    }

    private String format(FormSchema schema, String path, @Nullable Object value) {
        return FormValues.one(schema, path, json.valueToTree(value), this::document, messages, locale())
                .map(FormValue::line)
                .orElseGet(() -> value == null ? "" : String.valueOf(value));
    }

    private Optional<FormDocument> document(String id) {
        return documents.find(id).map(it -> new FormDocument(id, it.name(), "", "/documents/" + id));
    }

    private static Locale locale() {
        return LocaleContextHolder.getLocale();
    }
}
