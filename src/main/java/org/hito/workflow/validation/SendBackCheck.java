package org.hito.workflow.validation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;

/** Finds the request types of earlier editors, in which a correction need not return to whoever sent the request back. */
public final class SendBackCheck {

    private static final String SKIPPED = "bypass-sent-back";
    private static final String RETURN_ENDS = "return-ends-request";

    private SendBackCheck() {}

    /** Whether a request ends when the council returns it. */
    public static boolean endsOnReturn(ModelFault fault) {
        return fault.key().equals(RETURN_ENDS);
    }

    /** Whether a request can be approved without the reviewer who sent it back. */
    public static boolean skipsReviewer(ModelFault fault) {
        return fault.key().equals(SKIPPED);
    }

    static Stream<ModelFault> of(String file, ProcessReviews reviews, ProcessPaths paths) {
        FlowIndex index = reviews.index();
        Stream<ModelFault> skipped = reviews.steps().stream().flatMap(review -> {
            String limit = RequestModel.SKIP_ID + review.getId().replaceFirst("^[^_]*_", "");
            return reviews.decisions(review)
                    .filter(it -> it.values().contains(RequestModel.SEND_BACK)
                            && index.contains(limit)
                            && !paths.reads(index.node(limit)).contains(it.name()))
                    .map(it -> ModelFault.notice(file, review.getId(), SKIPPED).along(List.of(limit, review.getId())));
        });
        Stream<ModelFault> ended = index.nodes().stream()
                .filter(it -> it.id().equals(RequestModel.VOTE_DECISION_ID)
                        && it.outgoing().size() == 2
                        && !paths.reads(it).contains(RequestModel.RETURNED))
                .map(it -> ModelFault.notice(file, it.id(), RETURN_ENDS));
        return reviews.isRequest() ? Stream.concat(skipped, ended) : Stream.empty();
    }

    /** What a request's limits can read before anybody has decided. */
    static Map<String, Optional<Object>> atStart(BpmnModelInstance model, FlowIndex index) {
        Map<String, Optional<Object>> values = new HashMap<>();
        if (RequestModel.of(model).isPresent()) {
            values.put(RequestModel.RETURNED, Optional.of(false));
            index.nodes().stream()
                    .flatMap(it -> it.outgoing().stream())
                    .flatMap(it -> RequestModel.UNLESS_SENT_BACK
                            .matcher(it.condition())
                            .results())
                    .flatMap(it -> Stream.ofNullable(it.group(1)))
                    .forEach(it -> values.put(it, Optional.empty()));
        }
        return values;
    }
}
