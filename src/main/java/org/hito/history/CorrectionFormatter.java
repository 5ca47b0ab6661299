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
import org.hito.command.FormVersion;
import org.hito.council.comparison.NamedStep;
import org.hito.form.FormDocument;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.form.RenamedRows;
import org.hito.form.UntickedBoxes;
import org.hito.history.AuditEntryFormatter.Line;
import org.hito.initiative.document.ReadDocument;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.correction.AnswerChanges;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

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
        List<FormEntry> versions = entries.versionsOf(entry.text("task"));
        // The entry has the changed cells by position, which does not tell which rows they belong to.
        for (int i = 1; i < versions.size(); i++) {
            if (isLoggedIn(entry, json.valueToTree(changes), versions.get(i - 1), versions.get(i))) {
                return compared(
                        schema, versions.get(i - 1).data(), versions.get(i).data());
            }
        }
        return logged(schema, changes);
    }

    /** Entries of early releases have no time of submission. */
    private static boolean isLoggedIn(HistoryEntry entry, JsonNode changes, FormEntry before, FormEntry after) {
        String at = entry.text("submittedAt");
        return (at.isEmpty() || at.equals(after.at().toString()))
                && FormVersion.isSame(changes, AnswerChanges.between(before.data(), after.data()));
    }

    private List<Line> compared(FormSchema schema, ObjectNode before, ObjectNode after) {
        RenamedRows renamed = RenamedRows.between(schema, before, after);
        List<Line> lines = NamedStep.compared(
                        schema.id(),
                        schema.title(),
                        values(schema, renamed.followedIn(schema, before)),
                        values(schema, after),
                        renamed)
                .changes()
                .stream()
                .map(it -> new Line(it.field(), it.field(), it.before(), it.after()))
                .toList();
        return lines.isEmpty()
                ? List.of(new Line(
                        schema.id(), schema.title(), null, messages.getMessage("revision.reordered", null, locale())))
                : lines;
    }

    private List<FormValue> values(FormSchema schema, ObjectNode answers) {
        return FormValues.of(schema, UntickedBoxes.without(answers), this::document, messages, locale());
    }

    /** For the registration, which has no versions, and for stored answers that no longer agree with the entry. */
    private List<Line> logged(FormSchema schema, Map<?, ?> changes) {
        List<Line> lines = new ArrayList<>();
        changes.forEach((key, change) -> {
            if (change instanceof Map<?, ?> sides) {
                String path = String.valueOf(key);
                lines.add(new Line(
                        path,
                        label(schema, path),
                        format(schema, path, sides.get("before")),
                        format(schema, path, sides.get("after"))));
            }
        });
        return lines;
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
