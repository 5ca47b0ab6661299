package org.hito.workflow.region;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    static boolean terminates(FlowNode node) {
        return !node.getChildElementsByType(TerminateEventDefinition.class).isEmpty();
    }

    static boolean isVote(FlowNode node) {
        return node instanceof CallActivity call && VOTE.equals(call.getCalledElement());
    }
}
