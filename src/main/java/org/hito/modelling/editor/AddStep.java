package org.hito.modelling.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.form.FieldType;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A model editor action that adds a user task with a new form to a BPMN process, after an existing step. The task can
 * be a review, which approves the work or sends it back.
 */
@Component
@Order(0)
class AddStep implements GuidedChange {

    private static final String ALWAYS = "ALWAYS";

    /** A gate decision releases money at once, so a review after it could stop nothing. */
    private static final String GATE = "project-gate";

    private final DraftTexts texts;
    private final EditableSteps editableSteps;
    private final AssigneeOptions assigneeOptions;
    private final AnswerConditions conditions;
    private final ReviewLoop reviews;

    AddStep(
            DraftTexts texts,
            EditableSteps editableSteps,
            AssigneeOptions assigneeOptions,
            AnswerConditions conditions,
            ReviewLoop reviews) {
        this.texts = texts;
        this.editableSteps = editableSteps;
        this.assigneeOptions = assigneeOptions;
        this.conditions = conditions;
        this.reviews = reviews;
    }

    @Override
    public String key() {
        return "step";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    @Override
    public List<Item> items(DraftFile file) {
        ProcessGraph graph = texts.graph(file);
        return editableSteps.predecessors(file, graph).stream()
                .map(it -> editableSteps.place(file, graph, it))
                .toList();
    }

    @Override
    public Prompt prompt(DraftFile file, String after) {
        ProcessGraph graph = texts.graph(file);
        String always = editableSteps.qualified(file, graph, texts.message("always"), graph.node(after));
        List<FormOption> when = new ArrayList<>(List.of(new FormOption(ALWAYS, always)));
        conditions.after(file, after).forEach(it -> when.add(new FormOption(it.expression(), it.label())));
        ObjectNode initial = JsonNodeFactory.instance.objectNode().put("condition", ALWAYS);
        initial.putArray("questions")
                .addObject()
                .put("type", FieldType.TEXTAREA.name())
                .put("required", true);
        FormSchema form = texts.editorForm("step")
                .withChoice("who", assigneeOptions.options(file, LocaleContextHolder.getLocale()))
                .withChoice("condition", when);
        if (file.id().equals(GATE)) {
            return new Prompt(form.without(DifferentPeople.FIELD, "review"), initial);
        }
        return DifferentPeople.otherReviews(graph, "").isEmpty()
                ? new Prompt(form.without(DifferentPeople.FIELD), initial)
                : new Prompt(form.withDefault(DifferentPeople.FIELD, BooleanNode.TRUE), initial);
    }

    @Override
    public DraftFile apply(DraftFile file, String after, ObjectNode answers) {
        BilingualText name = BilingualText.of(answers, "name");
        String who = answers.path("who").asString();
        FormBuilder form = FormBuilder.create(file, name).after(file, after);
        answers.path("questions").forEach(form::add);
        String decision = answers.path("review").asBoolean(false) ? reviews.ask(form, file.isRequest()) : null;
        StepInsertion.Condition condition = conditions.after(file, after).stream()
                .filter(it -> it.expression().equals(answers.path("condition").asString()))
                .findFirst()
                .map(it -> it.complete(answers.path("limit")))
                .orElse(null);
        ProcessGraph graph = texts.graph(file);
        Element previous = graph.node(after);
        Element predecessor = editableSteps.predecessor(file, graph, previous, condition);
        Optional<Element> lane = new Lanes(graph).forPerformers(who, assigneeOptions.laneName(who), previous);
        Element task = graph.addTask(
                "UserTask_" + Identifiers.pascalCase(name.spanish()),
                previous,
                name,
                BilingualText.of(answers, "instructions"),
                form.id(),
                who);
        ProcessGraph.setDueDays(task, answers.path("dueDays").asInt(0));
        new StepInsertion(graph, predecessor).insert(task, lane, condition);
        if (answers.path(DifferentPeople.FIELD).asBoolean(false)) {
            DifferentPeople.require(graph, task);
        }
        DraftFile draft = file.in(form.save(texts));
        return texts.withGraph(decision == null ? draft : reviews.add(draft, graph, task, decision, previous), graph);
    }
}
