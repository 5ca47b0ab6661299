package org.hito.modelling.editor;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.hito.form.FormField;
import org.hito.workflow.region.ModelFiles;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;

/** Lists the steps of a BPMN process that the editor can move, remove or add a new step after. */
@Component
class EditableSteps {

    private final DraftTexts texts;

    EditableSteps(DraftTexts texts) {
        this.texts = texts;
    }

    GuidedChange.Item item(ProcessGraph graph, Element node) {
        String name = graph.name(node).in(LocaleContextHolder.getLocale());
        String unnamed = ProcessGraph.is(node, "exclusiveGateway") ? texts.message("all-approvals") : ModelXml.id(node);
        return new GuidedChange.Item(ModelXml.id(node), name.isBlank() ? unnamed : name, "");
    }

    /** A node as the place for a step to follow. It names the conditions that the step would take over. */
    GuidedChange.Item place(ProcessGraph graph, Element node) {
        Locale locale = LocaleContextHolder.getLocale();
        GuidedChange.Item item = item(graph, node);
        String conditions = ConditionalBranches.around(graph, node).stream()
                .map(it -> (graph.name(graph.source(it)).in(locale) + " "
                                + graph.name(it).in(locale))
                        .strip())
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining("; "));
        return conditions.isEmpty()
                ? item
                : new GuidedChange.Item(item.element(), texts.message("only-if", item.label(), conditions), "");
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
