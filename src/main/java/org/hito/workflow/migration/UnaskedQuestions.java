package org.hito.workflow.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.Models;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.validation.CustomVariables;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Finds, during a migration, the questions that the new models add to a form that was already submitted, and whose answer decides
 * whether a later step opens. Unless they are asked, that step is skipped.
 */
@Component
class UnaskedQuestions {

    /**
     * @param question its label in the current language
     * @param step a task whose opening depends on the answer; it may belong to a later process
     * @param stepName its name in the current language
     */
    record Unasked(String form, String question, UserTask step, String stepName) {}

    private final ProcessAnswers answers;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final FormTextSource texts;
    private final Models models;
    private final InstanceState state;

    UnaskedQuestions(
            ProcessAnswers answers,
            FormEntries entries,
            DeployedForms forms,
            FormTextSource texts,
            Models models,
            InstanceState state) {
        this.answers = answers;
        this.entries = entries;
        this.forms = forms;
        this.texts = texts;
        this.models = models;
        this.state = state;
    }

    /** The questions of the instance's own forms that any process reads, and those of other processes that the instance reads. */
    List<Unasked> of(RunningInstance instance) {
        List<Unasked> found = new ArrayList<>();
        FlowGraph own = state.graph(instance.latest());
        Stream<String> others = TaskAssignment.STANDARD.stream()
                .filter(it -> TaskAssignment.isExtensible(it) && !it.equals(instance.process()))
                .sorted()
                .flatMap(it -> models.latestId(it).stream());
        Stream.concat(Stream.of(instance.latest()), others).forEach(definition -> {
            CustomVariables read = answers.variables(definition);
            boolean itself = definition.equals(instance.latest());
            for (String key : read.names()) {
                Stream.concat(
                                read.formsAsking(key).stream().filter(it -> itself),
                                read.sources(key).stream().map(CustomVariables.Source::form))
                        .filter(form -> itself || !own.tasksWith(form).isEmpty())
                        .filter(form -> isNew(instance, form, key, itself) && wasNotAsked(instance, form, key))
                        .forEach(form -> found.addAll(describe(definition, form, key, read)));
            }
        });
        return found;
    }

    /** An earlier migration has already offered the others. */
    private boolean isNew(RunningInstance instance, String form, String key, boolean readByItself) {
        return (readByItself
                        && !answers.variables(instance.definition()).names().contains(key))
                || forms.find(instance.definition(), form)
                        .flatMap(it -> it.schema().field(key))
                        .isEmpty();
    }

    private boolean wasNotAsked(RunningInstance instance, String form, String key) {
        return entries.newestAbout(instance.businessKey(), form)
                .or(() -> entries.newestAbout(instance.initiative().toString(), form))
                .filter(it -> lacks(it, key))
                .isPresent();
    }

    private boolean lacks(FormEntry entry, String key) {
        return forms.in(entry.deployment(), entry.form()).schema().field(key).isEmpty();
    }

    private List<Unasked> describe(String definition, String formId, String key, CustomVariables read) {
        Locale locale = LocaleContextHolder.getLocale();
        DeployedForms.DeployedForm form = forms.of(definition, formId);
        String question = form.schema()
                .localised(texts.of(form, locale))
                .field(key)
                .orElseThrow()
                .label();
        return dependentSteps(state.graph(definition), read.withResults(key)).stream()
                .map(it -> new Unasked(formId, question, it, models.labelIn(definition, it.getId(), locale)))
                .toList();
    }

    /** The tasks that follow some of a gateway's flows and not others, if it reads one of these variables. */
    private static List<UserTask> dependentSteps(FlowGraph graph, Set<String> variables) {
        List<UserTask> steps = new ArrayList<>();
        for (FlowNode node : graph.from(List.of(graph.start()))) {
            List<SequenceFlow> flows = FlowGraph.outgoing(node).stream()
                    .filter(it -> !graph.loops().contains(it))
                    .toList();
            if (MigrationReplay.namesReadAfter(node).stream().anyMatch(variables::contains)) {
                graph.from(flows.stream().map(SequenceFlow::getTarget).toList()).stream()
                        .filter(it -> it instanceof UserTask && !steps.contains(it))
                        .filter(it -> !flows.stream().allMatch(flow -> graph.leadsTo(flow.getTarget(), it)))
                        .forEach(it -> steps.add((UserTask) it));
            }
        }
        return steps;
    }
}
