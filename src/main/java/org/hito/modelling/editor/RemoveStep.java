package org.hito.modelling.editor;

import java.util.List;
import java.util.Optional;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A model editor action that removes a user task from a BPMN process. The gateways of its condition and review decision
 * are removed too, and so are forms that are no longer used.
 */
@Component
@Order(3)
class RemoveStep implements GuidedChange {

    private final DraftTexts texts;
    private final EditableSteps editableSteps;

    RemoveStep(DraftTexts texts, EditableSteps editableSteps) {
        this.texts = texts;
        this.editableSteps = editableSteps;
    }

    @Override
    public String key() {
        return "remove";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    @Override
    public List<Item> items(DraftFile file) {
        ProcessGraph graph = texts.graph(file);
        return editableSteps.detachable(file, graph).stream()
                .map(it -> editableSteps.item(graph, it.task()))
                .toList();
    }

    @Override
    public Prompt prompt(DraftFile file, String task) {
        return new Prompt(texts.editorForm("remove"), JsonNodeFactory.instance.objectNode());
    }

    @Override
    public DraftFile apply(DraftFile file, String task, ObjectNode answers) {
        ProcessGraph graph = texts.graph(file);
        Lanes lanes = new Lanes(graph);
        StepBlock block = StepBlock.of(graph, graph.node(task)).orElseThrow();
        List<Element> nodes = block.nodes();
        Optional<Element> lane = lanes.of(block.task());
        DifferentPeople.release(graph, block.task());
        block.remove();
        lane.ifPresent(lanes::removeIfEmpty);
        return editableSteps.withoutUnusedForms(texts.withGraph(file, graph), nodes);
    }
}
