package org.hito.workflow.validation;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.hito.workflow.validation.FlowIndex.Flow;
import org.hito.workflow.validation.FlowIndex.Node;

/** Reports limits that let a large amount through, by trying the values at and around their constants. */
final class LimitCheck {

    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.'\"])\\d+(\\.\\d+)?");
    private static final String ORDER_OPERATOR = "([<>]=?|\\b[lg][te]\\b)";
    private static final BigDecimal CENT = new BigDecimal("0.01");

    private final String file;
    private final ProcessReviews reviews;
    private final FlowIndex index;
    private final ProcessPaths paths;

    LimitCheck(String file, ProcessReviews reviews, ProcessPaths paths) {
        this.file = file;
        this.reviews = reviews;
        this.index = reviews.index();
        this.paths = paths;
    }

    Optional<ModelFault> of(Node gateway) {
        return gap(gateway)
                .or(() -> comparesText(gateway))
                .or(() -> paths.reads(gateway).stream()
                        .filter(reviews.limited()::contains)
                        .sorted()
                        .flatMap(
                                it -> shadowed(gateway, it)
                                        .or(() -> fewerApprovals(gateway, it))
                                        .or(() -> anyCurrency(gateway, it))
                                        .stream())
                        .findFirst());
    }

    /** An exclusive gateway takes its first true condition, so {@code amount > 5} after {@code amount > 1} never applies. */
    private Optional<ModelFault> shadowed(Node gateway, String amount) {
        List<Flow> flows = gateway.outgoing().stream()
                .filter(it -> gateway.element() instanceof ExclusiveGateway
                        && !it.isDefault()
                        && it.variables().contains(amount))
                .toList();
        Set<BigDecimal> taken = new HashSet<>();
        for (Flow flow : flows) {
            List<BigDecimal> meeting =
                    samples(gateway).filter(it -> meets(flow, amount, it)).toList();
            if (!meeting.isEmpty() && taken.containsAll(meeting)) {
                return Optional.of(notice(
                        gateway,
                        "bypass-shadowed",
                        ElementName.label(index.node(flow.target()).element())));
            }
            if (flow.variables().size() == 1) {
                taken.addAll(meeting);
            }
        }
        return Optional.empty();
    }

    /** All other answers are taken to be empty. */
    private static boolean meets(Flow flow, String amount, BigDecimal value) {
        return Conditions.evaluate(
                        flow.condition(),
                        flow.variables().stream()
                                .collect(Collectors.toMap(
                                        it -> it,
                                        it -> Optional.<Object>of(value).filter(same -> it.equals(amount)))))
                .orElse(false);
    }

    /** A larger amount reaches the same outcome with only some of the approvals that a smaller one needs. */
    private Optional<ModelFault> fewerApprovals(Node gateway, String amount) {
        Set<String> smaller = Set.of();
        for (BigDecimal value :
                samples(gateway).filter(it -> reviews.isRequest()).toList()) {
            Set<String> larger =
                    paths.reached(index.starts(FlowIndex.PROCESS), Map.of(amount, Optional.of(value)), it -> false);
            if (approvals(smaller).containsAll(approvals(larger))
                    && !approvals(larger).containsAll(approvals(smaller))
                    && paths.outcomes(larger).containsAll(paths.outcomes(smaller))) {
                return Optional.of(notice(gateway, "bypass-larger", value.toPlainString()));
            }
            smaller = larger;
        }
        return Optional.empty();
    }

    private Set<String> approvals(Set<String> nodes) {
        return nodes.stream().filter(it -> reviews.isApproval(index.node(it))).collect(Collectors.toSet());
    }

    private Optional<ModelFault> anyCurrency(Node gateway, String amount) {
        return Optional.of(amount).filter(reviews::ignoresCurrency).map(it -> notice(gateway, "bypass-currency", it));
    }

    /** With {@code amount < 50} and {@code amount > 50}, exactly 50 takes the default flow. */
    private Optional<ModelFault> gap(Node gateway) {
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
        return constants(conditional)
                .flatMap(it -> Stream.of(it, it.add(step)))
                .filter(it ->
                        !meetsOne.test(it) && meetsOne.test(it.subtract(step)) && meetsOne.test(it.add(BigDecimal.ONE)))
                .findFirst()
                .map(it -> notice(gateway, "bypass-gap", it.toPlainString()));
    }

    /** Texts are compared alphabetically, so "100000000" is less than "5000000". */
    private Optional<ModelFault> comparesText(Node gateway) {
        return gateway.outgoing().stream()
                .flatMap(flow -> flow.variables().stream().filter(it -> isOrdered(it, flow.condition())))
                .filter(name -> reviews.variables().named(name).stream()
                        .anyMatch(it -> it.kind() == Kind.TEXT || it.kind() == Kind.CHOICE))
                .findFirst()
                .map(it -> notice(gateway, "bypass-text", it));
    }

    private static boolean isOrdered(String variable, String condition) {
        return Pattern.compile("\\b%1$s\\s*%2$s|%2$s\\s*%1$s\\b".formatted(Pattern.quote(variable), ORDER_OPERATOR))
                .matcher(condition)
                .find();
    }

    /** In ascending order. */
    private static Stream<BigDecimal> samples(Node gateway) {
        return constants(gateway.outgoing())
                .flatMap(it -> Stream.of(it.subtract(BigDecimal.ONE), it, it.add(BigDecimal.ONE)))
                .sorted();
    }

    private static Stream<BigDecimal> constants(List<Flow> flows) {
        return flows.stream()
                .flatMap(it -> NUMBER.matcher(it.condition()).results())
                .map(it -> new BigDecimal(it.group()));
    }

    private ModelFault notice(Node gateway, String key, String argument) {
        return ModelFault.notice(file, gateway.id(), key, argument).along(List.of(gateway.id()));
    }
}
