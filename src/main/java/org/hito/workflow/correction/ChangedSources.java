package org.hito.workflow.correction;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.form.CarriedList;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.SourceValues;
import org.hito.workflow.draft.SourceChange;
import org.hito.workflow.draft.SourceMerge;
import org.hito.workflow.prefill.EarlierAnswerFinder;
import org.hito.workflow.prefill.EarlierAnswers;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.stereotype.Component;

/** Compares the answers of completed steps with what their sources say now. The answers never change by themselves. */
@Component
public class ChangedSources {

    /** @param name of a form, or of records such as the pledges */
    public record Source(String name, String title) {}

    private final FormEntries entries;
    private final TaskForms forms;
    private final EarlierAnswerFinder finder;

    ChangedSources(FormEntries entries, TaskForms forms, EarlierAnswerFinder finder) {
        this.entries = entries;
        this.forms = forms;
        this.finder = finder;
    }

    /** The sources that differ from what these completed tasks took from them, by the task's form. Callers check access. */
    public Map<String, List<Source>> of(UUID initiative, Collection<TaskRow> completed) {
        Map<String, FormSchema> schemas = new HashMap<>();
        completed.forEach(it -> schemas.put(it.form(), forms.withoutData(it).schema()));
        schemas.values().removeIf(it -> sourceForms(it).isEmpty());
        Map<String, List<Source>> changed = new HashMap<>();
        if (schemas.isEmpty()) {
            return changed;
        }
        // One query also loads the sources into the request's cache.
        List<String> needed = schemas.values().stream()
                .flatMap(it -> Stream.concat(Stream.of(it.id()), sourceForms(it).stream()))
                .distinct()
                .toList();
        for (FormEntry entry : entries.newestOfEach(initiative, needed)) {
            FormSchema schema = schemas.get(entry.form());
            if (schema != null) {
                changed.put(entry.form(), changed(initiative, entry, schema));
            }
        }
        return changed;
    }

    /** Drafts are read only if they might explain a difference, because a row can come from one. */
    private List<Source> changed(UUID initiative, FormEntry entry, FormSchema schema) {
        FormSources submitted = finder.submitted(schema, initiative, forms::title);
        List<Source> found = changed(entry, schema, submitted);
        FormSources withDrafts = found.isEmpty()
                ? submitted
                : finder.find(schema, initiative, entry.partOf(), forms::title)
                        .after(SourceValues.UNKNOWN)
                        .sources();
        return withDrafts.lists().equals(submitted.lists()) ? found : changed(entry, schema, withDrafts);
    }

    private List<Source> changed(FormEntry entry, FormSchema schema, FormSources now) {
        return SourceMerge.of(schema, entry.withRowIds(), since(entry, schema, now), it -> SourceMerge.Decision.OPEN)
                .changes()
                .stream()
                .map(SourceChange::source)
                .map(it -> new Source(EarlierAnswers.form(it), now.title().apply(it)))
                .distinct()
                .toList();
    }

    /**
     * Adds what the sources said when the answers were submitted. Where that was not stored, a source that is no newer than
     * the answers said what it says now.
     */
    FormSources since(FormEntry entry, FormSchema schema, FormSources now) {
        SourceValues stored = entry.rowIds().sources();
        UUID initiative = entry.initiative();
        if (stored != null || initiative == null || now.isEmpty()) {
            return now.having(stored == null ? SourceValues.UNKNOWN : stored);
        }
        FormSources unknown = now.having(SourceValues.UNKNOWN);
        Predicate<String> unchanged = path -> schema.field(path).stream()
                .flatMap(ChangedSources::sourceForms)
                .flatMap(it -> entries.newest(initiative, it).stream())
                .noneMatch(it -> it.at().isAfter(entry.at()));
        return now.having(
                SourceValues.UNKNOWN.with(SourceMerge.settled(schema, entry.withRowIds(), unknown), unchanged));
    }

    private static List<String> sourceForms(FormSchema schema) {
        return Stream.concat(FormField.flatten(schema.fields()).stream(), schema.lists().stream())
                .flatMap(ChangedSources::sourceForms)
                .toList();
    }

    private static Stream<String> sourceForms(FormField field) {
        return CarriedList.of(field)
                .map(CarriedList::sources)
                .orElse(List.of(field.properties().getOrDefault(FormField.FROM, "")))
                .stream()
                .filter(it -> it.contains("."))
                .map(EarlierAnswers::form);
    }
}
