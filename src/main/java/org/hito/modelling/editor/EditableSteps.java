package org.hito.modelling.editor;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.hito.form.FormField;
import org.hito.workflow.validation.ModelFiles;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;

/** Lists the steps of a BPMN process that the editor can move, remove or add a new step after. */
@Component
class EditableSteps {

    private final DraftTexts texts;
    private final AnswerConditions conditions;

    EditableSteps(DraftTexts texts, AnswerConditions conditions) {
        this.texts = texts;
        this.conditions = conditions;
    }

    GuidedChange.Item item(ProcessGraph graph, Element node) {
        String name = graph.name(node).in(LocaleContextHolder.getLocale());
        String unnamed = ProcessGraph.is(node, "exclusiveGateway") ? texts.message("all-approvals") : ModelXml.id(node);
        return new GuidedChange.Item(ModelXml.id(node), name.isBlank() ? unnamed : name, "");
    }

    /** A node as the place for a step to follow. It names the conditions that the step would take over. */
    GuidedChange.Item place(DraftFile file, ProcessGraph graph, Element node) {
        return new GuidedChange.Item(
                ModelXml.id(node), qualified(file, graph, item(graph, node).label(), node), "");
    }

    /**
     * The node that a step follows directly. In a request, it comes after the limit of the chosen step or vote, so that raising one limit
     * does not switch off another review. Only a step whose condition needs the chosen step's answers stays inside.
     */
    Element predecessor(
            DraftFile file, ProcessGraph graph, Element chosen, StepInsertion.@Nullable Condition condition) {
        Element exit = file.isRequest() ? ConditionalBranches.exit(graph, chosen) : chosen;
        return condition == null || conditions.areAnswered(file, ModelXml.id(exit), condition.expression())
                ? exit
                : chosen;
    }

    /** The label, followed by the conditions that a step after the node would take over. */
    String qualified(DraftFile file, ProcessGraph graph, String label, Element node) {
        Locale locale = LocaleContextHolder.getLocale();
        String limits = ConditionalBranches.around(graph, predecessor(file, graph, node, null)).stream()
                .map(it -> (graph.name(graph.source(it)).in(locale) + " "
                                + graph.name(it).in(locale))
                        .strip())
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining("; "));
        return limits.isEmpty() ? label : texts.message("only-if", label, limits);
    }

    /** The nodes that a new step can follow. */
    List<Element> predecessors(DraftFile file, ProcessGraph graph) {
        return file.acceptsSteps() ? StepInsertion.predecessors(graph, file.isRequest()) : List.of();
    }

    /** The steps that can be taken out of their place without breaking anything else. */
    List<StepBlock> detachable(DraftFile file, ProcessGraph graph) {
        return predecessors(file, graph).stream()
                .filter(file::isFreeStep)
                .flatMap(it -> StepBlock.of(graph, it).stream())
                .filter(it -> it.isSelfContained(answers(file.formOf(it.task()))))
                .toList();
    }

    /** Deletes the chamber's forms that only the removed nodes have used. */
    DraftFile withoutUnusedForms(DraftFile file, List<Element> removed) {
        DraftFile draft = file;
        for (Element task : removed) {
            DraftFile form = draft.formOf(task);
            if (draft.isOwnStep(task) && !isUsed(form)) {
                draft = new DraftFile(file.name(), texts.without(form));
            }
        }
        return draft;
    }

    /** Whether a task or a start event shows the form. */
    static boolean isUsed(DraftFile form) {
        return DraftFile.all(form.own()).stream()
                .filter(it -> it.type() == DraftFile.Type.PROCESS && it.folder().equals(form.folder()))
                .anyMatch(it -> ModelFiles.usesForm(it.content(), form.id()));
    }

    private static List<String> answers(DraftFile form) {
        return form.schema().stream()
                .flatMap(it -> FormField.flatten(it.fields()).stream())
                .filter(FormField::hasKey)
                .map(FormField::path)
                .toList();
    }
}
