package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.validation.FlowIndex.Node;

/**
 * Finds paths on which a step changes answers, and the process then ends without returning to a limit or review that the earlier
 * answers passed. A path that returns to any element before that limit or review is sound, because it runs as it did the first time.
 */
final class BypassCheck {

    private final String file;
    private final ProcessReviews reviews;
    private final FlowIndex index;
    private final ForwardOrder order;
    private final ProcessPaths paths;

    private BypassCheck(String file, ProcessReviews reviews) {
        this.file = file;
        this.reviews = reviews;
        this.index = reviews.index();
        this.order = reviews.order();
        this.paths = new ProcessPaths(file, reviews);
    }

    /** At most one notice about bypasses for each step, and those of {@link SendBackCheck}. */
    static List<ModelFault> of(String file, ProcessReviews reviews) {
        BypassCheck check = new BypassCheck(file, reviews);
        IneffectiveDecisions decisions = new IneffectiveDecisions(file, reviews, check.paths);
        LimitCheck limits = new LimitCheck(file, reviews, check.paths);
        Stream<ModelFault> bypasses = Stream.concat(
                reviews.steps().stream()
                        .flatMap(it -> check
                                .at(it)
                                .or(() -> check.after(it))
                                .or(() -> check.emptyAnswer(it))
                                .or(() -> decisions.ofReview(it))
                                .or(() -> decisions.ofMembers(it))
                                .or(() -> check.newFigure(it))
                                .stream()),
                reviews.index().nodes().stream()
                        .flatMap(it -> decisions
                                .ofVote(it)
                                .or(() -> limits.of(it))
                                .or(() -> decisions.interrupted(it))
                                .or(() -> decisions.ofRefusal(it))
                                .stream()));
        return Stream.concat(bypasses, SendBackCheck.of(file, reviews, check.paths))
                .toList();
    }

    private Optional<ModelFault> at(FlowNode step) {
        return Optional.of("bypass-members")
                .filter(it -> reviews.membersRepeat(step))
                .or(() -> Optional.of("bypass-requester").filter(it -> reviews.isDecidedByRequester(step)))
                .or(() -> Optional.of("bypass-answered").filter(it -> reviews.isAnsweredByRequester(step)))
                .map(it -> ModelFault.notice(file, step.getId(), it).along(List.of(step.getId())));
    }

    /** A price under a key of its own does not open the limits that read another. An earlier approval does not cover it either. */
    private Optional<ModelFault> newFigure(FlowNode step) {
        String id = step.getId();
        return reviews.newFigures(step)
                .filter(figure -> index.nodes().stream()
                        .map(paths::reads)
                        .anyMatch(it -> !it.contains(figure.path()) && !Collections.disjoint(it, reviews.limited())))
                .findFirst()
                .map(figure -> ModelFault.notice(file, id, "bypass-new-figure", figure.label())
                        .along(List.of(id)))
                .or(() -> passedBefore(id)
                        .filter(it -> reviews.isApproval(it)
                                && !reviews.isReview(id)
                                && reviews.newFigures(step).findAny().isPresent())
                        .flatMap(passed -> escape(
                                id,
                                it -> RequestModel.isVote(it.element())
                                        || isSame(it, passed)
                                        || order.leadsTo(it.id(), passed.id()))
                                .map(it -> paths.notice("bypass-late-figure", passed, id, it))
                                .stream())
                        .findFirst());
    }

    /** A missing answer exceeds no limit. A model whose conditions name {@code null} has provided for it. */
    private Optional<ModelFault> emptyAnswer(FlowNode step) {
        return reviews.optionalAnswers(step)
                .filter(answer -> index.nodes().stream()
                        .flatMap(it -> it.outgoing().stream())
                        .noneMatch(it -> it.variables().contains(answer)
                                && it.condition().contains("null")))
                .flatMap(answer ->
                        index.nodes().stream().filter(it -> paths.reads(it).contains(answer)))
                .flatMap(limit -> paths.path(step.getId(), Set.of(limit.id()), it -> false).stream()
                        .map(it -> paths.notice("bypass-empty", limit, step.getId(), it)))
                .findFirst();
    }

    private Optional<ModelFault> after(FlowNode editor) {
        Map<String, String> edits = reviews.edits(editor);
        if (edits.isEmpty() || !(editor instanceof UserTask) || MemberStep.is(editor)) {
            return Optional.empty();
        }
        String step = editor.getId();
        Predicate<Node> isLimit = it -> !Collections.disjoint(paths.reads(it), edits.keySet());
        // A reviewer may change an answer if a limit then applies to it.
        Predicate<Node> limitsReviewer = isLimit.and(it -> reviews.isReview(step));
        Stream<ModelFault> limits =
                passedBefore(step).filter(isLimit).flatMap(it -> around(it, step, node -> false, "bypass-limit"));
        Stream<ModelFault> approvals = passedBefore(step)
                .filter(it -> reviews.isApproval(it) && !reviews.later(it.id()).containsAll(edits.values()))
                .flatMap(it -> around(it, step, limitsReviewer, "bypass-review"));
        // A figure that was worked out from the request is as old as the answers that it was worked out from.
        Stream<ModelFault> figures = passedBefore(step)
                .filter(it -> reviews.isCorrection(step) && reviews.feedsLimit(it.id()))
                .filter(it -> reviews.variables().setBy(it.id()).stream()
                        .noneMatch(answer -> edits.containsKey(answer.name())))
                .flatMap(it -> around(it, step, node -> false, "bypass-review"));
        return Stream.of(limits, approvals, figures)
                .flatMap(it -> it)
                .findFirst()
                .or(() -> unchecked(step, isLimit.or(reviews::isApproval)));
    }

    /** Nobody looks at the change, although it is a reviewer's, or comes after somebody else's step, such as a signature. */
    private Optional<ModelFault> unchecked(String step, Predicate<Node> isCheck) {
        if (reviews.isReview(step)) {
            return escape(step, isCheck).map(it -> paths.notice("bypass-reviewer", index.node(step), step, it));
        }
        return passedBefore(step)
                .filter(it -> reviews.isOthersStep(it.id()))
                .flatMap(it -> around(it, step, isCheck.or(node -> reviews.isOthersStep(node.id())), "bypass-review"))
                .findFirst();
    }

    private Stream<ModelFault> around(Node passed, String step, Predicate<Node> alsoSafe, String key) {
        List<Node> same =
                index.nodes().stream().filter(it -> isSame(it, passed)).toList();
        Predicate<Node> returns = node -> same.stream().anyMatch(it -> order.leadsTo(node.id(), it.id()));
        return escape(step, returns.or(alsoSafe)).stream().map(escape -> {
            List<String> whole = new ArrayList<>(
                    paths.path(passed.id(), Set.of(step), it -> false).orElse(List.of(passed.id(), step)));
            whole.addAll(escape.subList(1, escape.size()));
            return paths.notice(key, passed, step, whole);
        });
    }

    /** The nodes that an instance may have passed when it does the step, earliest first. */
    private Stream<Node> passedBefore(String step) {
        return index.nodes().stream()
                .filter(it -> !order.leadsTo(step, it.id()))
                .filter(it -> order.leadsTo(it.id(), step) || areParallel(it.id(), step))
                .sorted(Comparator.comparingInt(it -> order.position(it.id())));
    }

    private boolean areParallel(String first, String second) {
        return index.nodes().stream()
                .filter(it -> !(it.element() instanceof ExclusiveGateway))
                .map(Node::outgoing)
                .anyMatch(flows -> flows.stream()
                        .filter(it -> order.leadsTo(it.target(), first))
                        .anyMatch(one -> flows.stream()
                                .anyMatch(other -> !other.equals(one) && order.leadsTo(other.target(), second))));
    }

    /** A second task with the same form, a second vote, or a second gateway with the same conditions and steps does as well. */
    private boolean isSame(Node node, Node passed) {
        return node.equals(passed)
                || (!signature(passed).isEmpty() && signature(node).equals(signature(passed)));
    }

    private Set<String> signature(Node node) {
        return Stream.concat(
                        Stream.of(StandardSteps.behaviour(node.element())),
                        node.outgoing().stream()
                                .filter(it -> !it.condition().isEmpty())
                                .map(it -> it.condition()
                                        + StandardSteps.behaviour(
                                                index.node(it.target()).element())))
                .map(it -> it.replaceAll("\\s", ""))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.toSet());
    }

    /** A path to an end, a favourable one if there is any. A request that is denied or given up after a change has got around nothing. */
    private Optional<List<String>> escape(String step, Predicate<Node> closed) {
        Set<String> ends =
                index.nodes().stream().filter(Node::isOutcome).map(Node::id).collect(Collectors.toSet());
        if (!reviews.isRequest()) {
            return paths.path(step, ends, closed);
        }
        Set<String> favourable = paths.reached(index.starts(FlowIndex.PROCESS), Map.of(), it -> false);
        favourable.retainAll(ends);
        boolean mayGiveUp = reviews.isReview(step) || reviews.isCorrection(step);
        return paths.path(step, favourable, closed)
                .or(() -> mayGiveUp ? Optional.empty() : paths.path(step, ends, closed));
    }
}
