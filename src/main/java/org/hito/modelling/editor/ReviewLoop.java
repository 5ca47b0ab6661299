package org.hito.modelling.editor;

import java.awt.Point;
import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.form.FieldType;
import org.hito.workflow.validation.RequestModel;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the outcomes of a review step to a BPMN process and its form: approve, send back for correction and, in a request
 * process, deny. Without an answer, the work is sent back.
 */
@Component
class ReviewLoop {

    static final String APPROVE = "APPROVE";
    private static final String SEND_BACK = RequestModel.SEND_BACK;
    private static final String DENY = "DENY";
    private static final String DECISION = "reviewDecision";

    private final DraftTexts texts;

    ReviewLoop(DraftTexts texts) {
        this.texts = texts;
    }

    /** Adds the decision and its reasons, which only an approval may omit, and returns the key of the decision. */
    String ask(FormBuilder form, boolean request) {
        ObjectNode decision = form.add(FieldType.RADIO, DECISION, text("decision"), true);
        for (String value : request ? List.of(APPROVE, SEND_BACK, DENY) : List.of(APPROVE, SEND_BACK)) {
            form.addOption(decision, value, text(value));
        }
        String key = decision.path("key").asString();
        form.add(FieldType.TEXTAREA, "reviewReason", text("reason"), true)
                .putObject("conditional")
                .put("hide", "=" + key + " = \"" + APPROVE + "\"");
        form.add(FieldType.TEXTAREA, "approvalReason", text("approval-reason"), false)
                .putObject("conditional")
                .put("hide", "=" + key + " != \"" + APPROVE + "\"");
        return key;
    }

    /** The key of the decision that a review's exit reads. */
    static String decisionKey(StepBlock review) {
        return ProcessGraph.condition(review.exit()).replaceFirst(" .*", "");
    }

    /**
     * Adds the decision after a review that is already drawn. It reopens the previous task if that can be done again,
     * and otherwise opens a correction task. A corrected request starts over, because its answers may have changed.
     *
     * @return the draft with the form of the correction task, if one is needed
     */
    DraftFile add(DraftFile file, ProcessGraph graph, Element review, String key, Element previous) {
        if (file.isRequest()) {
            addToRequest(graph, review, key);
            return file;
        }
        Element decision = decide(graph, review, key);
        if (file.isFreeStep(previous) && !isReview(graph, previous)) {
            new DiagramRouter(graph).route(List.of(sendBack(graph, decision, previous)));
            new DiagramRouter(graph).label(decision);
            return file;
        }
        FormBuilder form = FormBuilder.create(file, text("correct"));
        form.add(FieldType.TEXTAREA, "corrections", text("corrections"), true);
        String who = isReview(graph, previous) ? AssigneeOptions.TEAM : AssigneeOptions.of(previous);
        Element correction = correction(graph, review, "correct", form.id(), who);
        draw(graph, review, correction, new Lanes(graph).of(previous));
        new DiagramRouter(graph)
                .route(List.of(sendBack(graph, decision, correction), graph.connect(correction, review)));
        new DiagramRouter(graph).label(decision);
        return file.in(form.save(texts));
    }

    void addToRequest(ProcessGraph graph, Element review, String key) {
        Element start = RequestRestart.start(graph).orElseThrow(UnreadableFile::new);
        Element restart = graph.target(graph.outgoing(start).get(0));
        Lanes lanes = new Lanes(graph);
        DiagramCanvas canvas = new DiagramCanvas(graph.model());
        DiagramRouter router = new DiagramRouter(graph);
        Element decision = decide(graph, review, key);
        String startForm = start.getAttributeNS(ModelXml.CAMUNDA, "formRef");
        Element correction = correction(graph, review, "correct-request", startForm, RequestModel.REQUESTER);
        Element denied = graph.name(
                graph.add("endEvent", "EndEvent_DeniedIn" + StepBlock.baseName(review), decision), text("denied"));
        Rectangle gateway = canvas.bounds(decision);
        draw(graph, review, correction, lanes.of(review));
        canvas.drawNode(
                denied,
                (int) gateway.getCenterX(),
                lanes.freeRow(
                        lanes.of(review),
                        review,
                        canvas.bounds(review).x,
                        gateway.x + gateway.width - canvas.bounds(review).x));
        lanes.assign(lanes.of(review), denied);
        router.route(List.of(
                graph.setCondition(graph.connect(decision, denied), key + " == '" + DENY + "'", text(DENY)),
                sendBack(graph, decision, correction),
                graph.connect(correction, restart)));
        router.label(decision);
        router.label(denied);
    }

    static boolean isReview(ProcessGraph graph, Element task) {
        return StepBlock.onward(graph, task)
                .filter(it -> !graph.source(it).equals(task))
                .isPresent();
    }

    /** Puts the gateway into the review's only flow, which leaves it to the right. */
    private Element decide(ProcessGraph graph, Element review, String key) {
        DiagramCanvas canvas = new DiagramCanvas(graph.model());
        Lanes lanes = new Lanes(graph);
        Element onward = graph.outgoing(review).get(0);
        Rectangle box = canvas.bounds(review);
        int right = box.x + box.width;
        int row = (int) box.getCenterY();
        int width = StepLayout.GAP + StepLayout.GATEWAY;
        canvas.insertSpace(DiagramCanvas.Axis.X, right, width + StepLayout.GAP);
        Element decision = graph.name(
                graph.add("exclusiveGateway", "Gateway_DecisionOn" + StepBlock.baseName(review), review),
                text("gateway"));
        lanes.assign(lanes.of(review), decision);
        canvas.drawNode(decision, right + width - StepLayout.GATEWAY / 2, row);
        List<Point> route = new ArrayList<>(canvas.waypoints(onward));
        route.set(0, new Point(right + width, row));
        graph.reconnect(onward, decision, graph.target(onward));
        canvas.drawEdge(graph.setCondition(onward, key + " == '" + APPROVE + "'", text(APPROVE)), route);
        canvas.drawEdge(
                graph.connect(review, decision),
                List.of(new Point(right, row), new Point(right + StepLayout.GAP, row)));
        new DiagramRouter(graph).label(onward);
        return decision;
    }

    private Element correction(ProcessGraph graph, Element review, String text, String form, String who) {
        return graph.addTask(
                RequestRestart.CORRECTION_ID + StepBlock.baseName(review),
                review,
                text(text),
                text(text + ".help"),
                form,
                who);
    }

    /** Draws the correction below the step that sends back to it. */
    static void draw(ProcessGraph graph, Element review, Element correction, Optional<Element> lane) {
        Lanes lanes = new Lanes(graph);
        DiagramCanvas canvas = new DiagramCanvas(graph.model());
        Rectangle box = canvas.bounds(review);
        canvas.drawNode(correction, (int) box.getCenterX(), lanes.freeRow(lane, review, box.x, box.width));
        lanes.assign(lane, correction);
    }

    private Element sendBack(ProcessGraph graph, Element decision, Element target) {
        return graph.name(graph.connectOtherwise(decision, target), text(SEND_BACK));
    }

    private BilingualText text(String key) {
        return texts.wording("review." + key);
    }
}
