package org.hito.modelling.editor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.FormOption;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A model editor action that moves a step of a BPMN process to follow another step. The step keeps its id, its
 * condition and, if it is a review, the option to send the work back.
 */
@Component
@Order(2)
class MoveStep implements GuidedChange {

    private final DraftTexts texts;
    private final EditableSteps editableSteps;
    private final AnswerConditions conditions;
    private final ReviewLoop reviews;

    MoveStep(DraftTexts texts, EditableSteps editableSteps, AnswerConditions conditions, ReviewLoop reviews) {
        this.texts = texts;
        this.editableSteps = editableSteps;
        this.conditions = conditions;
        this.reviews = reviews;
    }

    @Override
    public String key() {
        return "move";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    @Override
    public List<Item> items(DraftFile file) {
        ProcessGraph graph = texts.graph(file);
        List<Element> places = editableSteps.predecessors(file, graph);
        return editableSteps.detachable(file, graph).stream()
                .filter(it -> destinations(file, it, places).findAny().isPresent())
                .map(it -> editableSteps.item(graph, it.task()))
                .toList();
    }

    @Override
    public Prompt prompt(DraftFile file, String task) {
        ProcessGraph graph = texts.graph(file);
        StepBlock block = StepBlock.of(graph, graph.node(task)).orElseThrow();
        List<FormOption> options = destinations(file, block, editableSteps.predecessors(file, graph))
                .map(it -> editableSteps.place(file, graph, it))
                .map(it -> new FormOption(it.element(), it.label()))
                .toList();
        return new Prompt(texts.editorForm("move").withChoice("after", options), JsonNodeFactory.instance.objectNode());
    }

    @Override
    public DraftFile apply(DraftFile file, String id, ObjectNode answers) {
        ProcessGraph graph = texts.graph(file);
        Element task = graph.node(id);
        Element previous = graph.node(answers.path("after").asString());
        StepBlock block = StepBlock.of(graph, task).orElseThrow();

        Optional<Element> lane = new Lanes(graph).of(task);
        StepInsertion.Condition condition = block.condition().orElse(null);
        String decision = block.isReview() ? ReviewLoop.decisionKey(block) : null;
        block.remove();
        new StepInsertion(graph, editableSteps.predecessor(texts.withGraph(file, graph), graph, previous, condition))
                .insert(task, lane, condition);
        DraftFile draft = decision == null ? file : reviews.add(file, graph, task, decision, previous);
        return editableSteps.withoutUnusedForms(texts.withGraph(draft, graph), block.refusals());
    }

    /**
     * A questionnaire stays among the questionnaires, a conditional step after the answers that it depends on, and a request's review
     * out of the reach of other limits.
     */
    private Stream<Element> destinations(DraftFile file, StepBlock block, List<Element> places) {
        ProcessGraph graph = block.graph();
        List<Element> nodes = block.nodes();
        Element first = block.condition().isPresent() ? graph.source(block.entry()) : block.task();
        return places.stream()
                .filter(it -> !nodes.contains(it))
                .filter(it ->
                        !graph.target(StepBlock.onward(graph, it).orElseThrow()).equals(first))
                .filter(it -> file.isOwnStep(block.task()) || file.isFreeStep(it))
                .filter(it -> !(file.isRequest() && block.isReview())
                        || ConditionalBranches.around(graph, block.task())
                                .containsAll(ConditionalBranches.around(
                                        graph, editableSteps.predecessor(file, graph, it, null))))
                .filter(it -> block.condition().isEmpty()
                        || conditions.areAnswered(
                                file, ModelXml.id(it), block.condition().get().expression()));
    }
}
