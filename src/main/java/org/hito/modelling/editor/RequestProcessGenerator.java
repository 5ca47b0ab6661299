package org.hito.modelling.editor;

import java.awt.Point;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hito.form.FieldType;
import org.hito.workflow.validation.RequestModel;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the BPMN process for a new type of request: a start form, then an optional review and an optional vote, each
 * with an optional limit.
 */
@Component
class RequestProcessGenerator {

    private static final String AMOUNT = "amount";
    private static final String CURRENCY = "COP";
    private static final String NEVER = "NEVER";
    private static final int MAIN_ROW = 160;
    private static final int SECOND_ROW = 280;
    private static final int COLUMN = 150;

    private final DraftTexts texts;
    private final AssigneeOptions assigneeOptions;
    private final ReviewLoop reviews;

    RequestProcessGenerator(DraftTexts texts, AssigneeOptions assigneeOptions, ReviewLoop reviews) {
        this.texts = texts;
        this.assigneeOptions = assigneeOptions;
        this.reviews = reviews;
    }

    GuidedChange.Prompt prompt() {
        Locale locale = LocaleContextHolder.getLocale();
        ObjectNode initial = JsonNodeFactory.instance
                .objectNode()
                .put("review", "ALWAYS")
                .put("who", "director")
                .put("vote", NEVER);
        initial.putArray("starters").add("director").add("professional");
        return new GuidedChange.Prompt(
                texts.editorForm("request")
                        .withChoice("starters", assigneeOptions.starters(locale))
                        .withChoice("who", assigneeOptions.options(file("request", new TreeMap<>()), locale)),
                initial);
    }

    /** Returns the new process in a draft that also has its forms and English texts. */
    DraftFile create(SortedMap<String, byte[]> own, ObjectNode answers) {
        BilingualText name = BilingualText.of(answers, "name");
        DraftFile file = file(file("request", own).freeId("request-" + Identifiers.kebabCase(name.spanish())), own);
        FormBuilder startForm = FormBuilder.create(file.formNamed(file.freeId(file.id() + "-start")), name, Set.of());
        startForm.add(FieldType.TEXTAREA, "purpose", text("purpose"), true);
        ObjectNode amount =
                startForm.add(FieldType.NUMBER, AMOUNT, text(AMOUNT), true).put("decimalDigits", 0);
        amount.withObjectProperty("validate").put("min", 0);
        amount.putObject("properties").put("currency", CURRENCY);
        file = file.in(startForm.save(texts));

        MainPath path = new MainPath(skeleton(file.id(), name, answers), startForm.id());
        ProcessGraph graph = path.graph;
        Element review = null;
        if (!answers.path("review").asString().equals(NEVER)) {
            review = path.optional(
                    "Review", answers.path("review"), answers.path("reviewLimit"), () -> path.review(answers));
        }
        if (!answers.path("vote").asString().equals(NEVER)) {
            path.optional("Vote", answers.path("vote"), answers.path("voteLimit"), path::vote);
        }
        path.end();
        if (review != null) {
            FormBuilder form = FormBuilder.create(
                    file.formNamed(file.freeId(file.id() + "-review")), reviewName(answers), Set.of());
            ProcessGraph.useForm(review, form.id());
            reviews.addToRequest(graph, review, reviews.ask(form, true));
            file = file.in(form.save(texts));
        }
        return texts.withGraph(file, graph);
    }

    private static DraftFile file(String id, SortedMap<String, byte[]> own) {
        return new DraftFile("bpmn/" + RequestModel.FOLDER + "/" + id + ".bpmn", own);
    }

    private static ProcessGraph skeleton(String id, BilingualText name, JsonNode answers) {
        try {
            ModelXml model =
                    new ModelXml(new ClassPathResource("model-editor/new-request.xml").getContentAsByteArray());
            model.first("process").setAttribute("id", id);
            model.first("process").setAttribute("name", name.spanish());
            model.first("BPMNPlane").setAttribute("bpmnElement", id);
            ChangeProcessStarters.set(model, answers);
            return new ProcessGraph(model, Map.of(id, name.english()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private BilingualText reviewName(JsonNode answers) {
        return answers.path("reviewName").asString("").isBlank()
                ? text("review")
                : BilingualText.of(answers, "reviewName");
    }

    private BilingualText text(String key) {
        return texts.wording("request." + key);
    }

    /** Appends the nodes of the approving path from left to right. Flows that skip a step pass above it. */
    private final class MainPath {

        private final ProcessGraph graph;
        private final DiagramCanvas canvas;
        private final List<Element> flows = new ArrayList<>();
        private Element last;
        private int x = COLUMN;

        /** Applied to the next flow of the path. */
        private Consumer<Element> condition = flow -> {};

        MainPath(ProcessGraph graph, String startForm) {
            this.graph = graph;
            this.canvas = new DiagramCanvas(graph.model());
            this.last = graph.name(graph.model().first("startEvent"), text("start"));
            ProcessGraph.useForm(last, startForm);
            canvas.drawNode(last, x, MAIN_ROW);
        }

        /** Appends a step, which is skipped below or up to the limit if there is one. */
        Element optional(String name, JsonNode when, JsonNode limit, Supplier<Element> step) {
            if (!limit.isNumber()) {
                return step.get();
            }
            boolean from = when.asString().equals("FROM");
            Element split = append(graph.name(
                    add("exclusiveGateway", RequestModel.SKIP_ID + name), text(from ? "limit.from" : "limit")));
            condition = flow -> ChangeLimit.set(graph, flow, AMOUNT, from ? ">=" : ">", limit.decimalValue());
            x += StepLayout.GAP;
            Element appended = step.get();
            Element join = append(add("exclusiveGateway", "Gateway_After" + name));
            int left = (int) canvas.bounds(split).getCenterX();
            int top = MAIN_ROW - StepLayout.GATEWAY / 2;
            int above = MAIN_ROW - StepLayout.TASK_HEIGHT - StepLayout.GATEWAY / 2;
            canvas.drawEdge(
                    graph.name(graph.connectOtherwise(split, join), BilingualText.NO),
                    List.of(new Point(left, top), new Point(left, above), new Point(x, above), new Point(x, top)));
            return appended;
        }

        Element review(JsonNode answers) {
            Element task = graph.addTask(
                    "UserTask_Review",
                    last,
                    reviewName(answers),
                    text("review.help"),
                    "",
                    answers.path("who").asString());
            ProcessGraph.setDueDays(task, answers.path("dueDays").asInt(0));
            return append(task);
        }

        Element vote() {
            Element vote = append(graph.name(add("callActivity", "CallActivity_Vote"), text("vote")));
            vote.setAttribute("calledElement", RequestModel.VOTE);
            Element decision =
                    append(graph.name(add("exclusiveGateway", RequestModel.VOTE_DECISION_ID), text("voted")));
            Element refused = graph.name(add("endEvent", "EndEvent_NotApprovedByCouncil"), text("not-approved"));
            canvas.drawNode(refused, x, SECOND_ROW);
            flows.add(graph.name(graph.connectOtherwise(decision, refused), BilingualText.NO));
            condition = flow -> graph.setCondition(flow, RequestModel.APPROVED, BilingualText.YES);
            return vote;
        }

        void end() {
            append(graph.name(add("endEvent", "EndEvent_Approved"), text("approved")));
            DiagramRouter router = new DiagramRouter(graph);
            router.route(flows);
            graph.model().all("*").stream()
                    .filter(it -> it.getLocalName().matches(".*(Event|Gateway)")
                            || (ProcessGraph.is(it, "sequenceFlow") && !flows.contains(it)))
                    .forEach(router::label);
        }

        private Element add(String type, String id) {
            return graph.add(type, id, last);
        }

        private Element append(Element node) {
            x += COLUMN;
            canvas.drawNode(node, x, MAIN_ROW);
            Element flow = graph.connect(last, node);
            condition.accept(flow);
            condition = next -> {};
            flows.add(flow);
            last = node;
            return node;
        }
    }
}
