package org.hito.workflow.validation;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.xml.ModelInstance;

/**
 * The properties that make one of a chamber's own processes a request: who may start it, and with which form.
 *
 * @param starters team roles, and keys of the chamber's own groups
 * @param form the id of the start form
 */
public record RequestModel(List<String> starters, String form) {

    /** The folder for requests, below {@code bpmn/} and {@code forms/}. */
    public static final String FOLDER = "requests";

    /** The standard process that puts a request's question to the council. */
    public static final String VOTE = "request-vote";

    /** What conditions can read after a call of {@link #VOTE}. */
    public static final String APPROVED = "councilApproved";

    /** Whether the council's last answer was a return. It is false from the start of a request. */
    public static final String RETURNED = "councilReturned";

    /** The value with which a review that the editor has drawn sends a request back. */
    public static final String SEND_BACK = "SEND_BACK";

    /** What the editor appends to a limit, so that it is ignored for whoever sent the request back. Group 1 is a review's decision. */
    public static final Pattern UNLESS_SENT_BACK =
            Pattern.compile(" \\|\\| (?:(\\w+) == '" + SEND_BACK + "'|" + RETURNED + ")");

    /** The editor's gateway that skips a step has this id, followed by the step's name. */
    public static final String SKIP_ID = "Gateway_Needs";

    public static final String VOTE_DECISION_ID = "Gateway_DecisionOnVote";

    /** The role of the person who made the request. */
    public static final String REQUESTER = "requester";

    public static final List<String> STARTER_ROLES = List.of("director", "professional", "secretary");

    /** Empty unless the process is the chamber's own and names starters or a start form. Without starters, the whole team may start it. */
    public static Optional<RequestModel> of(BpmnModelInstance model) {
        return model.getModelElementsByType(Process.class).stream()
                .filter(it -> TaskAssignment.isOwn(Objects.toString(it.getId(), "")))
                .map(it -> new RequestModel(
                        TaskAssignment.split(Objects.toString(it.getCamundaCandidateStarterGroups(), "")),
                        it.getChildElementsByType(StartEvent.class).stream()
                                .map(ModelFiles::formRef)
                                .findFirst()
                                .orElse("")))
                .filter(it -> !it.starters().isEmpty() || !it.form().isEmpty())
                .map(it -> it.starters().isEmpty() ? new RequestModel(STARTER_ROLES, it.form()) : it)
                .findFirst();
    }

    /** The variable with which the start event of a request names the requester. Empty if there is none. */
    static String initiator(ModelInstance model) {
        return model.getModelElementsByType(StartEvent.class).stream()
                .filter(it -> !ModelFiles.formRef(it).isEmpty() && it.getCamundaInitiator() != null)
                .map(StartEvent::getCamundaInitiator)
                .findFirst()
                .orElse("");
    }

    /** The end events that a request reaches if its reviewers and the council approve. */
    public static Set<String> approvingEnds(String file, Map<String, byte[]> files, Set<String> shipped) {
        ProcessReviews reviews =
                new ProcessReviews(file, ConnectedModel.read(Objects.requireNonNull(files.get(file))), files, shipped);
        FlowIndex index = reviews.index();
        return new ProcessPaths(file, reviews)
                .reached(index.starts(FlowIndex.PROCESS), Map.of(), it -> false).stream()
                        .filter(it -> index.node(it).isOutcome())
                        .collect(Collectors.toSet());
    }

    static boolean terminates(FlowNode node) {
        return !node.getChildElementsByType(TerminateEventDefinition.class).isEmpty();
    }

    static boolean isVote(FlowNode node) {
        return node instanceof CallActivity call && VOTE.equals(call.getCalledElement());
    }
}
