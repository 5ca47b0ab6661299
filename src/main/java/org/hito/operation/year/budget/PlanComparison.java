package org.hito.operation.year.budget;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.operation.plan.YearAction;

/** Compares a running plan with the last approved plan or amendment. Increases and decreases are added up separately. */
public record PlanComparison(BigDecimal approvedBudget, BigDecimal currentBudget, List<PlanChange> changes) {

    private static final BigDecimal PER_CENT = BigDecimal.valueOf(100);

    /** @param approved the approved cost of each action by its id; zero for one without a cost */
    public static PlanComparison of(Map<UUID, BigDecimal> approved, List<YearAction> plan, List<YearAction> dropped) {
        List<PlanChange> changes = new ArrayList<>();
        for (YearAction action : plan) {
            BigDecimal before = approved.get(action.id());
            if (before == null) {
                changes.add(change(action, PlanChange.Kind.ADDED, BigDecimal.ZERO, cost(action)));
            } else if (before.compareTo(cost(action)) != 0) {
                changes.add(change(action, PlanChange.Kind.COST, before, cost(action)));
            }
        }
        dropped.forEach(action -> Optional.ofNullable(approved.get(action.id()))
                .ifPresent(before -> changes.add(change(action, PlanChange.Kind.DROPPED, before, BigDecimal.ZERO))));
        return new PlanComparison(
                sum(approved.values().stream()), sum(plan.stream().map(PlanComparison::cost)), changes);
    }

    /** @param tolerance in per cent of the approved budget */
    public AmendmentStatus status(long tolerance) {
        if (changes.isEmpty()) {
            return AmendmentStatus.NONE;
        }
        BigDecimal increases = sum(
                changes.stream().map(it -> it.current().subtract(it.approved()).max(BigDecimal.ZERO)));
        BigDecimal decreases = sum(
                changes.stream().map(it -> it.approved().subtract(it.current()).max(BigDecimal.ZERO)));
        boolean exceeds = increases
                        .max(decreases)
                        .multiply(PER_CENT)
                        .compareTo(approvedBudget.multiply(BigDecimal.valueOf(tolerance)))
                > 0;
        boolean dropsFreeAction = changes.stream()
                .anyMatch(it ->
                        it.kind() == PlanChange.Kind.DROPPED && it.approved().signum() == 0);
        return exceeds || dropsFreeAction ? AmendmentStatus.NEEDED : AmendmentStatus.WITHIN_TOLERANCE;
    }

    public static BigDecimal cost(YearAction action) {
        return Objects.requireNonNullElse(action.money(), BigDecimal.ZERO);
    }

    private static PlanChange change(YearAction action, PlanChange.Kind kind, BigDecimal approved, BigDecimal current) {
        return new PlanChange(action.id(), action.name(), kind, approved, current, null);
    }

    private static BigDecimal sum(Stream<BigDecimal> amounts) {
        return amounts.reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
