package org.hito.modelling.editor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.hito.workflow.validation.RequestModel;
import org.w3c.dom.Element;

/**
 * Makes a corrected request return to whoever sent it back, whatever its new answers. It changes only the limits and votes
 * that the editor has drawn.
 */
final class SentBackRequests {

    private SentBackRequests() {}

    /** @param wording the editor's texts by key */
    static void apply(ProcessGraph graph, Function<String, BilingualText> wording) {
        if (RequestRestart.first(graph).isPresent()) {
            graph.model().all("callActivity").forEach(it -> addCorrection(graph, it, wording));
            ignoreLimits(graph);
        }
    }

    private static void addCorrection(ProcessGraph graph, Element vote, Function<String, BilingualText> wording) {
        Optional<Element> decision = StepBlock.onward(graph, vote)
                .map(graph::source)
                .filter(it -> ModelXml.id(it).equals(RequestModel.VOTE_DECISION_ID)
                        && graph.outgoing(it).size() == 2
                        && sentBack(graph, vote).isEmpty());
        if (decision.isEmpty()) {
            return;
        }
        String form = RequestRestart.start(graph).orElseThrow().getAttributeNS(ModelXml.CAMUNDA, "formRef");
        Element correction = graph.addTask(
                RequestRestart.CORRECTION_ID + StepBlock.baseName(vote),
                vote,
                wording.apply("review.correct-request"),
                wording.apply("request.returned.help"),
                form,
                RequestModel.REQUESTER);
        ReviewLoop.draw(graph, vote, correction, new Lanes(graph).of(vote));
        new DiagramRouter(graph)
                .route(List.of(
                        graph.setCondition(
                                graph.connect(decision.get(), correction),
                                RequestModel.RETURNED,
                                wording.apply("request.returned")),
                        graph.connect(correction, RequestRestart.first(graph).orElseThrow())));
    }

    /** The conditions are written anew, because a review may have been moved or removed. */
    private static void ignoreLimits(ProcessGraph graph) {
        Map<Element, String> additions = new HashMap<>();
        for (Element step : graph.model().all("*")) {
            sentBack(graph, step)
                    .ifPresent(clause -> ConditionalBranches.around(graph, step)
                            .forEach(it -> additions.merge(it, " || " + clause, String::concat)));
        }
        for (Element flow : graph.model().all("sequenceFlow")) {
            String condition = ProcessGraph.condition(flow) + additions.getOrDefault(flow, "");
            if (flow.getAttribute("sourceRef").startsWith(RequestModel.SKIP_ID)
                    && !condition.equals(ProcessGraph.wholeCondition(flow))) {
                graph.setCondition(flow, condition, graph.name(flow));
            }
        }
    }

    /** The condition that holds while this review or vote has sent the request back. Empty if it cannot do so. */
    private static Optional<String> sentBack(ProcessGraph graph, Element step) {
        if (!(ProcessGraph.is(step, "userTask") || ProcessGraph.is(step, "callActivity"))
                || !ReviewLoop.isReview(graph, step)) {
            return Optional.empty();
        }
        Element approval = StepBlock.onward(graph, step).orElseThrow();
        String key = ProcessGraph.condition(approval).replaceFirst(" .*", "");
        boolean corrected = graph.outgoing(graph.source(approval)).stream()
                .anyMatch(it -> RequestRestart.isCorrection(graph, graph.target(it)));
        return Optional.of(
                        key.equals(RequestModel.APPROVED)
                                ? RequestModel.RETURNED
                                : key + " == '" + RequestModel.SEND_BACK + "'")
                .filter(it -> corrected);
    }
}
