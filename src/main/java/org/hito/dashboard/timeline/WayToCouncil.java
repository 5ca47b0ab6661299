package org.hito.dashboard.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.dashboard.timeline.Coming.Lack;
import org.hito.form.FormField;
import org.hito.platform.NotFound;
import org.hito.platform.ReadOnce;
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
class WayToCouncil {

    /** The steps that submit a matter to a council. */
    private static final Set<String> SUBMIT =
            Set.of("UserTask_SubmitMilestone", "UserTask_PlanYear", "UserTask_ReportYear");

    /** @param last the step that submits the matter */
    record Way(String last, List<Lack> lacks) {}

    private final Models models;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final TaskNames names;

    WayToCouncil(Models models, DeployedForms forms, FormTextSource texts, TaskNames names) {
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
    Optional<Way> of(List<TaskRow> open, Set<String> mine) {
        Set<String> ahead = new LinkedHashSet<>();
        open.stream()
                .map(it -> models.ordinaryWay(it.processDefinition(), it.element()))
                .sorted(Comparator.<List<String>>comparingInt(List::size).reversed())
                .forEach(ahead::addAll);
        return ahead.stream().filter(SUBMIT::contains).findFirst().map(last -> new Way(last, lacks(open, mine, ahead)));
    }

    /** The open steps, followed by the later ones up to the submission. */
    private List<Lack> lacks(List<TaskRow> open, Set<String> mine, Set<String> ahead) {
        String definition = open.get(0).processDefinition();
        List<Lack> lacks = new ArrayList<>();
        for (TaskRow row : open) {
            if (!SUBMIT.contains(row.element())) {
                lacks.add(new Lack(
                        names.of(row),
                        papers(definition, row.form()),
                        mine.contains(row.id()) ? "/tasks/" + row.id() : null));
            }
        }
        Set<String> now = Set.copyOf(open.stream().map(TaskRow::element).toList());
        Locale locale = LocaleContextHolder.getLocale();
        ahead.stream()
                .takeWhile(it -> !SUBMIT.contains(it))
                .filter(it -> !now.contains(it))
                .map(it ->
                        new Lack(models.labelIn(definition, it, locale), papers(definition, TaskRow.kebab(it)), null))
                .forEach(lacks::add);
        return lacks;
    }

    private record Papers(String definition, String form, String language) {}

    /** Cached, because many initiatives have the same steps left. */
    private List<String> papers(String definition, String form) {
        return ReadOnce.read(
                new Papers(definition, form, LocaleContextHolder.getLocale().getLanguage()),
                () -> askedBy(definition, form));
    }

    private List<String> askedBy(String definition, String form) {
        DeployedForms.DeployedForm deployed;
        try {
            deployed = forms.of(definition, form);
        } catch (NotFound anyOfSeveral) {
            // the step at which a returned phase resumes is not known in advance
            return List.of();
        }
        return deployed.schema().localised(texts.of(deployed, LocaleContextHolder.getLocale())).fields().stream()
                .flatMap(WayToCouncil::whole)
                .filter(it -> it.files() != null && it.required())
                .map(FormField::label)
                .distinct()
                .toList();
    }

    private static Stream<FormField> whole(FormField field) {
        return Stream.concat(Stream.of(field), field.children().stream().flatMap(WayToCouncil::whole));
    }
}
