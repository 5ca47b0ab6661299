package org.hito.workflow.task;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.document.ReadGrant;
import org.hito.form.FormDocument;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.platform.CurrentActor;
import org.hito.workflow.engine.DeployedForms;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * What the holder of a step that the chamber has assigned may read while it is open: the answers and files of the same phase, year,
 * founding or project. The holder gets no other access to the initiative.
 */
@Component
public class TaskContext implements ReadGrant {

    /** @param values the answers with their labels */
    public record EarlierStep(String form, String title, Instant at, List<FormValue> values, JsonNode data) {}

    private final MyTasks myTasks;
    private final TaskTable table;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final Documents documents;
    private final CurrentActor actor;
    private final MessageSource messages;

    TaskContext(
            MyTasks myTasks,
            TaskTable table,
            FormEntries entries,
            DeployedForms forms,
            FormTextSource texts,
            Documents documents,
            CurrentActor actor,
            MessageSource messages) {
        this.myTasks = myTasks;
        this.table = table;
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
        this.documents = documents;
        this.actor = actor;
        this.messages = messages;
    }

    /** Empty for a standard task, whose holders read the record itself. */
    public List<EarlierStep> of(String taskId) {
        TaskRow task = myTasks.inHand(taskId).row();
        UUID initiative = task.initiative();
        if (initiative == null || !grantsAccess(task)) {
            return List.of();
        }
        Collection<FormEntry> steps = steps(task);
        Map<String, FormDocument> files = documents.views(initiative, strings(steps)).stream()
                .map(it -> new FormDocument(
                        it.id().toString(), it.name(), Math.max(1, it.size() / 1024) + " KB", "/documents/" + it.id()))
                .collect(Collectors.toMap(FormDocument::id, it -> it));
        return steps.stream().map(it -> view(it, files)).toList();
    }

    private EarlierStep view(FormEntry entry, Map<String, FormDocument> files) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForms.DeployedForm form = forms.in(entry.deployment(), entry.form());
        FormSchema schema = form.schema().localised(texts.of(form, locale));
        return new EarlierStep(
                entry.form(),
                schema.title(),
                entry.at(),
                FormValues.of(schema, entry.data(), id -> Optional.ofNullable(files.get(id)), messages, locale),
                entry.data());
    }

    @Override
    public boolean mayRead(DocumentView document) {
        List<TaskRow> open = table.openIn(List.of(document.initiative())).stream()
                .filter(TaskContext::grantsAccess)
                .toList();
        Set<String> mine = myTasks.doable(open.stream().map(TaskRow::id).toList());
        return open.stream()
                .filter(it -> mine.contains(it.id()))
                .anyMatch(it -> actor.person().equals(document.uploadedBy())
                        || strings(steps(it)).contains(document.id().toString()));
    }

    private static boolean grantsAccess(TaskRow task) {
        return task.routing() == TaskRow.Routing.CUSTOM && task.state() == TaskRow.State.OPEN;
    }

    /** The latest answers to each form. */
    private Collection<FormEntry> steps(TaskRow task) {
        Map<String, FormEntry> latest = new LinkedHashMap<>();
        entries.about(task.businessKey()).stream()
                .filter(it -> task.project() != null || it.partOf().equals(task.partOf()))
                .forEach(it -> latest.put(it.form(), it));
        return latest.values();
    }

    private static List<String> strings(Collection<FormEntry> steps) {
        return steps.stream().flatMap(it -> it.strings().stream()).toList();
    }
}
