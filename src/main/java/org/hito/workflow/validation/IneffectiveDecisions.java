package org.hito.workflow.validation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.hito.workflow.validation.FlowIndex.Node;

/** Reports a vote or review that cannot stop a request, because its decision is ignored, can be left empty or can be cut short. */
final class IneffectiveDecisions {

    private final String file;
    private final ProcessReviews reviews;
    private final FlowIndex index;
    private final ForwardOrder order;
    private final ProcessPaths paths;

    IneffectiveDecisions(String file, ProcessReviews reviews, ProcessPaths paths) {
        this.file = file;
        this.reviews = reviews;
        this.index = reviews.index();
        this.order = reviews.order();
        this.paths = paths;
    }

    /** With {@code any(verdict == 'NO')}, members who leave the question empty count as if they had approved. */
    Optional<ModelFault> ofMembers(FlowNode step) {
        return reviews.variables().setBy(step.getId()).stream()
                .filter(it -> reviews.isRequest() && reviews.isReview(step.getId()) && membersApproveIfEmpty(it.name()))
                .findFirst()
                .map(it -> ModelFault.notice(file, step.getId(), "bypass-undecided")
                        .along(List.of(step.getId())));
    }

    private boolean membersApproveIfEmpty(String variable) {
        List<CustomVariables.Variable> answers = reviews.variables()
                .memberAnswers(variable)
                .map(CustomVariables.MemberAnswers::answers)
                .orElse(List.of());
        if (answers.size() != 1
                || !answers.get(0).nullable()
                || answers.get(0).values().isEmpty()) {
            return false;
        }
        CustomVariables.Variable decision = answers.get(0);
        MemberCondition condition = MemberCondition.of(variable).orElseThrow();
        return condition.holds(List.of(Map.of(decision.name(), Optional.empty())))
                == condition.holds(List.of(
                        Map.of(decision.name(), Optional.of(decision.values().get(0)))));
    }

    Optional<ModelFault> ofVote(Node vote) {
        if (!RequestModel.isVote(vote.element())) {
            return Optional.empty();
        }
        Set<String> ends = index.nodes().stream()
                .filter(it -> it.isOutcome() || (RequestModel.isVote(it.element()) && !it.equals(vote)))
                .map(Node::id)
                .collect(Collectors.toSet());
        return unread(vote, RequestModel.APPROVED, ends).map(it -> paths.notice("bypass-ignored", vote, vote.id(), it));
    }

    /** A review's decision that another step overwrites before anything reads it, or that approves when it is left empty. */
    Optional<ModelFault> ofReview(FlowNode step) {
        Node review = index.node(step.getId());
        return reviews.decisions(step)
                .filter(it -> reviews.isRequest() && !MemberStep.is(step))
                .flatMap(decision -> unread(review, decision.name(), askingAgain(review, decision.name()))
                        .map(it -> paths.notice("bypass-ignored", review, review.id(), it))
                        .or(() -> Optional.of(decision)
                                .filter(this::approvesIfEmpty)
                                .map(it -> ModelFault.notice(file, review.id(), "bypass-undecided")
                                        .along(List.of(review.id()))))
                        .stream())
                .findFirst();
    }

    private Set<String> askingAgain(Node review, String key) {
        return reviews.steps().stream()
                .map(FlowNode::getId)
                .filter(it -> order.ahead(review.id()).contains(it)
                        && reviews.variables().setBy(it).stream()
                                .anyMatch(answer -> answer.name().equals(key)))
                .collect(Collectors.toSet());
    }

    /** A path from the node to one of the goals on which nothing reads the answer. */
    private Optional<List<String>> unread(Node from, String answer, Set<String> goals) {
        Predicate<Node> readsIt = it -> paths.reads(it).contains(answer);
        return readsIt.test(from)
                ? Optional.empty()
                : paths.path(from.id(), goals, readsIt.and(it -> !goals.contains(it.id())));
    }

    /** The first option is the favourable one. */
    private boolean approvesIfEmpty(CustomVariables.Variable decision) {
        return decision.nullable()
                && reviews.variables().withResults(decision.name()).size() == 1
                && index.nodes().stream()
                        .filter(it -> paths.reads(it).contains(decision.name()))
                        .map(index::exits)
                        .allMatch(flows -> ProcessPaths.chosen(flows, Map.of(decision.name(), Optional.empty()))
                                .toList()
                                .equals(ProcessPaths.chosen(
                                                flows,
                                                Map.of(
                                                        decision.name(),
                                                        Optional.of(decision.values()
                                                                .get(0))))
                                        .toList()));
    }

    /** A timer or a terminate end can take an open approval away, and the request is approved all the same. */
    Optional<ModelFault> interrupted(Node approval) {
        if (!reviews.isRequest() || !reviews.isApproval(approval)) {
            return Optional.empty();
        }
        Set<String> approved = ends(paths.outcomes(paths.reached(List.of(approval.id()), Map.of(), it -> false)));
        Set<String> terminating = approved.stream()
                .filter(it -> !index.node(it)
                        .element()
                        .getChildElementsByType(TerminateEventDefinition.class)
                        .isEmpty())
                .collect(Collectors.toSet());
        Stream<List<String>> byTimer = index.triggers(approval.id()).stream()
                .filter(FlowIndex.Trigger::interrupting)
                .flatMap(it ->
                        paths.path(it.event(), approved, node -> order.leadsTo(node.id(), approval.id())).stream());
        Stream<List<String>> byOtherBranch = index.nodes().stream()
                .filter(it -> isConcurrent(it) && it.outgoing().size() > 1 && order.leadsTo(it.id(), approval.id()))
                .flatMap(it -> paths
                        .path(
                                it.id(),
                                terminating,
                                node -> order.leadsTo(node.id(), approval.id())
                                        || (isConcurrent(node) && node.incoming() > 1))
                        .stream());
        return Stream.concat(byTimer, byOtherBranch)
                .findFirst()
                .map(it -> paths.notice("bypass-interrupted", approval, approval.id(), it));
    }

    private static boolean isConcurrent(Node node) {
        return node.element() instanceof ParallelGateway || node.element() instanceof InclusiveGateway;
    }

    /** An answer other than the first, or the council's rejection, leads where an approval does, and nobody else decides on the way. */
    Optional<ModelFault> ofRefusal(Node approval) {
        if (!reviews.isRequest() || !reviews.isApproval(approval)) {
            return Optional.empty();
        }
        Stream<Map.Entry<String, Object>> refusals = RequestModel.isVote(approval.element())
                ? Stream.of(Map.entry(RequestModel.APPROVED, false))
                : reviews.steps().stream()
                        .filter(it -> it.getId().equals(approval.id()))
                        .flatMap(reviews::decisions)
                        .filter(it -> reviews.variables().withResults(it.name()).size() == 1)
                        .flatMap(decision ->
                                decision.values().stream().skip(1).map(it -> Map.entry(decision.name(), it)));
        return refusals.flatMap(it -> despite(approval, it.getKey(), it.getValue()).stream())
                .findFirst()
                .map(it -> paths.notice("bypass-refused", approval, approval.id(), it));
    }

    private Optional<List<String>> despite(Node approval, String decision, Object answer) {
        List<String> from = List.of(approval.id());
        Set<String> approved = paths.outcomes(paths.reached(from, Map.of(), it -> false));
        Set<String> reached = paths.reached(
                from,
                Map.of(decision, Optional.of(answer)),
                it -> reviews.isApproval(it)
                        || order.leadsTo(it.id(), approval.id())
                        || (paths.reads(it).contains(decision) && !paths.readsOnlyDecisions(it)));
        return paths.outcomes(reached).containsAll(approved)
                ? paths.path(approval.id(), ends(approved), it -> !reached.contains(it.id()))
                : Optional.empty();
    }

    private Set<String> ends(Set<String> outcomes) {
        return index.nodes().stream()
                .filter(it -> it.isOutcome() && outcomes.contains(ElementName.label(it.element())))
                .map(Node::id)
                .collect(Collectors.toSet());
    }
}
