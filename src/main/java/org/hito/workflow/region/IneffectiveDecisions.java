package org.hito.workflow.region;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.hito.workflow.region.CustomVariables.Kind;
import org.hito.workflow.region.FlowIndex.Flow;
import org.hito.workflow.region.FlowIndex.Node;

/** Reports decisions that do not do what they seem to: a vote or review that is ignored, and an amount that falls between two limits. */
final class IneffectiveDecisions {

    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.'\"])\\d+(\\.\\d+)?");
    private static final String ORDER_OPERATOR = "([<>]=?|\\b[lg][te]\\b)";
    private static final BigDecimal CENT = new BigDecimal("0.01");

    private final String file;
    private final ProcessReviews reviews;
    private final FlowIndex index;
    private final ForwardOrder order;
    private final ProcessPaths paths;

    IneffectiveDecisions(String file, ProcessReviews reviews) {
        this.file = file;
        this.reviews = reviews;
        this.index = reviews.index();
        this.order = reviews.order();
        this.paths = new ProcessPaths(file, reviews);
    }

    /** With {@code amount < 50} and {@code amount > 50}, exactly 50 takes the default flow. */
    Optional<ModelFault> ofLimit(Node gateway) {
        Set<String> read = paths.reads(gateway);
        List<Flow> conditional =
                index.exits(gateway).stream().filter(it -> !it.isDefault()).toList();
        if (read.size() != 1 || conditional.size() < 2) {
            return Optional.empty();
        }
        Predicate<BigDecimal> meetsOne =
                value -> ProcessPaths.chosen(conditional, Map.of(read.iterator().next(), Optional.of(value)))
                        .findAny()
                        .isPresent();
        BigDecimal step = reviews.takesDecimals(read.iterator().next()) ? CENT : BigDecimal.ONE;
        List<BigDecimal> bounds = conditional.stream()
                .flatMap(it -> NUMBER.matcher(it.condition()).results())
                .map(it -> new BigDecimal(it.group()))
                .toList();
        return bounds.stream()
                .flatMap(it -> Stream.of(it, it.add(step)))
                .filter(it ->
                        !meetsOne.test(it) && meetsOne.test(it.subtract(step)) && meetsOne.test(it.add(BigDecimal.ONE)))
                .findFirst()
                .map(it -> ModelFault.notice(file, gateway.id(), "bypass-gap", it.toPlainString())
                        .along(List.of(gateway.id())));
    }

    /** Texts are compared alphabetically, so "100000000" is less than "5000000". */
    Optional<ModelFault> ofTextLimit(Node gateway) {
        return gateway.outgoing().stream()
                .flatMap(flow -> flow.variables().stream().filter(it -> isOrdered(it, flow.condition())))
                .filter(name -> reviews.variables().named(name).stream()
                        .anyMatch(it -> it.kind() == Kind.TEXT || it.kind() == Kind.CHOICE))
                .findFirst()
                .map(it ->
                        ModelFault.notice(file, gateway.id(), "bypass-text", it).along(List.of(gateway.id())));
    }

    private static boolean isOrdered(String variable, String condition) {
        return Pattern.compile("\\b%1$s\\s*%2$s|%2$s\\s*%1$s\\b".formatted(Pattern.quote(variable), ORDER_OPERATOR))
                .matcher(condition)
                .find();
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
        return reviews.variables().setBy(review.id()).stream()
                .filter(it -> reviews.isRequest()
                        && reviews.isReview(review.id())
                        && !MemberStep.is(step)
                        && !it.values().isEmpty()
                        && !reviews.edits(step).containsKey(it.name()))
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
}
