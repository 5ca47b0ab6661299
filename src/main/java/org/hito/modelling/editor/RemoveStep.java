package org.hito.modelling.editor;

import java.util.List;
import java.util.Optional;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Removes a step with its condition, its decision and its own form. */
@Component
@Order(3)
class RemoveStep implements GuidedChange {

    private final DraftTexts texts;
    private final Steps steps;

    RemoveStep(DraftTexts texts, Steps steps) {
        this.texts = texts;
        this.steps = steps;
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
        return steps.detachable(file, graph).stream()
                .map(it -> steps.item(graph, it.task()))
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
        block.remove();
        lane.ifPresent(lanes::removeIfEmpty);
        return steps.withoutUnusedForms(texts.withGraph(file, graph), nodes);
    }
}
