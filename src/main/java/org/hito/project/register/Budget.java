package org.hito.project.register;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.project.register.BudgetPart.Purpose;
import org.jspecify.annotations.Nullable;

/**
 * A project's budget: an ordered list of amounts that are released for spending stage by stage. A released amount never
 * changes.
 */
public record Budget(List<BudgetPart> parts) {

    public Budget {
        parts = List.copyOf(parts);
    }

    public BigDecimal total() {
        return sum(parts.stream());
    }

    public BigDecimal released() {
        return sum(parts.stream().filter(BudgetPart::released));
    }

    /** When the first money was released. */
    public Optional<Instant> since() {
        return parts.stream()
                .map(BudgetPart::releasedAt)
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
    }

    /** For execution, returns the amount not yet released. For other purposes, which are paid once, returns their cost. */
    public BigDecimal of(Purpose purpose) {
        return sum(parts.stream()
                .filter(it -> it.purpose() == purpose && !(purpose == Purpose.EXECUTION && it.released())));
    }

    /** All that was planned for a purpose, released or not. */
    public BigDecimal total(Purpose purpose) {
        return sum(parts.stream().filter(it -> it.purpose() == purpose));
    }

    /** Creates the budget parts from the estimates in a project idea. */
    public static List<BudgetPart> estimated(
            @Nullable BigDecimal screening,
            @Nullable BigDecimal formulation,
            BigDecimal execution,
            BigDecimal closing) {
        return List.of(
                BudgetPart.planned(Purpose.SCREENING, null, Objects.requireNonNullElse(screening, BigDecimal.ZERO)),
                BudgetPart.planned(Purpose.FORMULATION, null, Objects.requireNonNullElse(formulation, BigDecimal.ZERO)),
                BudgetPart.planned(Purpose.EXECUTION, null, execution),
                BudgetPart.planned(Purpose.CLOSING, null, closing));
    }

    /** Returns the first unreleased part for the purpose, or empty if all are released. */
    public Optional<BudgetPart> next(Purpose purpose) {
        return parts.stream()
                .filter(it -> it.purpose() == purpose && !it.released())
                .findFirst();
    }

    Budget releasing(BudgetPart part, Instant at) {
        List<BudgetPart> after = new ArrayList<>(parts);
        after.set(parts.indexOf(part), part.releasedAt(at));
        return new Budget(after);
    }

    /** Replaces the unreleased parts that have the same purposes as the given parts. */
    Budget planned(List<BudgetPart> planned) {
        Set<Purpose> purposes = planned.stream().map(BudgetPart::purpose).collect(Collectors.toSet());
        return new Budget(Stream.concat(
                        parts.stream().filter(it -> it.released() || !purposes.contains(it.purpose())),
                        planned.stream().filter(it -> !paidAlready(it)))
                .sorted(Comparator.comparing(BudgetPart::purpose))
                .toList());
    }

    /** Stages other than execution are paid once, even if repeated. Execution may already be paid in full. */
    private boolean paidAlready(BudgetPart planned) {
        boolean paid = parts.stream().anyMatch(it -> it.purpose() == planned.purpose() && it.released());
        return paid
                && (planned.purpose() != Purpose.EXECUTION || planned.amount().signum() == 0);
    }

    private static BigDecimal sum(Stream<BudgetPart> parts) {
        return parts.map(BudgetPart::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
