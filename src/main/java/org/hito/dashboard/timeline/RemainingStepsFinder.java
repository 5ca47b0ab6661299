package org.hito.dashboard.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.dashboard.timeline.UpcomingMatter.MissingStep;
import org.hito.form.FormField;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskRow;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Finds the steps of a phase or operating year that remain before it is submitted to the council, and the documents that
 * they require.
 */
@Component
class RemainingStepsFinder {

    /** The steps that submit a matter to a council. */
    private static final Set<String> SUBMIT =
            Set.of("UserTask_SubmitMilestone", "UserTask_PlanYear", "UserTask_ReportYear");

    /** @param last the step that submits the matter */
    record RemainingSteps(String last, List<MissingStep> lacks) {}

    private final Models models;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final TaskNames names;

    RemainingStepsFinder(Models models, DeployedForms forms, FormTextSource texts, TaskNames names) {
        this.models = models;
        this.forms = forms;
        this.texts = texts;
        this.names = names;
    }

    /**
     * Returns empty if no submission to a council remains.
     *
     * @param open the open tasks of one process instance
     * @param mine the ids of the tasks that the user may do
     */
    Optional<RemainingSteps> of(List<TaskRow> open, Set<String> mine) {
        Set<String> ahead = new LinkedHashSet<>();
        open.stream()
                .map(it -> models.defaultPath(it.processDefinition(), it.element()))
                .sorted(Comparator.<List<String>>comparingInt(List::size).reversed())
                .forEach(ahead::addAll);
        return ahead.stream()
                .filter(SUBMIT::contains)
                .findFirst()
                .map(last -> new RemainingSteps(last, missingSteps(open, mine, ahead)));
    }

    /** The open steps, followed by the later ones up to the submission. */
    private List<MissingStep> missingSteps(List<TaskRow> open, Set<String> mine, Set<String> ahead) {
        String definition = open.get(0).processDefinition();
        List<MissingStep> lacks = new ArrayList<>();
        for (TaskRow row : open) {
            if (!SUBMIT.contains(row.element())) {
                lacks.add(new MissingStep(
                        names.of(row),
                        requiredDocuments(definition, row.form()),
                        mine.contains(row.id()) ? "/tasks/" + row.id() : null));
            }
        }
        Set<String> now = Set.copyOf(open.stream().map(TaskRow::element).toList());
        Locale locale = LocaleContextHolder.getLocale();
        ahead.stream()
                .takeWhile(it -> !SUBMIT.contains(it))
                .filter(it -> !now.contains(it))
                .map(it -> new MissingStep(
                        models.labelIn(definition, it, locale), requiredDocuments(definition, TaskRow.kebab(it)), null))
                .forEach(lacks::add);
        return lacks;
    }

    private record FormCacheKey(String definition, String form, String language) {}

    /** Cached, because many initiatives have the same steps left. */
    private List<String> requiredDocuments(String definition, String form) {
        return RequestCache.read(
                new FormCacheKey(
                        definition, form, LocaleContextHolder.getLocale().getLanguage()),
                () -> loadRequiredDocuments(definition, form));
    }

    private List<String> loadRequiredDocuments(String definition, String form) {
        DeployedForms.DeployedForm deployed;
        try {
            deployed = forms.of(definition, form);
        } catch (NotFound anyOfSeveral) {
            // the step at which a returned phase resumes is not known in advance
            return List.of();
        }
        return deployed.schema().localised(texts.of(deployed, LocaleContextHolder.getLocale())).fields().stream()
                .flatMap(RemainingStepsFinder::withDescendants)
                .filter(it -> it.files() != null && it.required())
                .map(FormField::label)
                .distinct()
                .toList();
    }

    private static Stream<FormField> withDescendants(FormField field) {
        return Stream.concat(
                Stream.of(field), field.children().stream().flatMap(RemainingStepsFinder::withDescendants));
    }
}
