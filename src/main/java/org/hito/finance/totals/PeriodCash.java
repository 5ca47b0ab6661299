package org.hito.finance.totals;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * How the cash of an initiative's operations, or of its projects, changed in a period. Goods count only in the pledges. Annual reports
 * store this record, so its component names are permanent.
 *
 * @param overdue the outstanding part of all pledges that are past their due date, of whichever year
 * @param received less refunds
 * @param refunded including what was transferred to another contribution
 * @param settled what was returned or handed over at the closure; null if nothing was
 * @param unfunded the expenses of projects that no receipt has covered by the end of the period
 */
public record PeriodCash(
        String currency,
        boolean projects,
        BigDecimal pledged,
        BigDecimal overdue,
        BigDecimal opening,
        BigDecimal received,
        BigDecimal refunded,
        BigDecimal spent,
        BigDecimal closing,
        BigDecimal unfunded,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BigDecimal settled) {

    /** @param year null for all years */
    static List<PeriodCash> of(
            @Nullable Integer year, List<CurrencyTotals> totals, List<Contribution> late, List<MovementSum> movements) {
        return totals.stream()
                .flatMap(it -> Stream.of(of(year, it, false, late, movements), of(year, it, true, late, movements)))
                .filter(it -> it.amounts().stream().anyMatch(amount -> amount.signum() != 0))
                .toList();
    }

    private static PeriodCash of(
            @Nullable Integer year,
            CurrencyTotals totals,
            boolean projects,
            List<Contribution> late,
            List<MovementSum> movements) {
        String currency = totals.currency();
        List<MovementSum> toDate = movements.stream()
                .filter(it -> it.cash() && it.currency().equals(currency) && it.ofProject() == projects)
                .filter(it -> year == null || it.year() <= year)
                .toList();
        Predicate<MovementSum> earlier = it -> year != null && it.year() < year;
        List<MovementSum> within = toDate.stream().filter(earlier.negate()).toList();
        // One project's cash does not pay for another's expenses.
        UnaryOperator<BigDecimal> held = it -> projects ? it.max(BigDecimal.ZERO) : it;
        return new PeriodCash(
                currency,
                projects,
                (projects ? totals.projects() : totals.operating()).promised(),
                sum(late.stream()
                        .filter(it -> it.currency().equals(currency) && (it.project() != null) == projects)
                        .map(Contribution::outstanding)),
                sum(net(toDate.stream().filter(earlier)).map(held)),
                sum(within.stream().filter(MovementSum::receipt).map(MovementSum::amount)),
                sum(within.stream()
                        .filter(MovementSum::refund)
                        .map(it -> it.amount().negate())),
                sum(within.stream()
                        .filter(it -> !it.receipt() && !it.settlement())
                        .map(MovementSum::amount)),
                sum(net(toDate.stream()).map(held)),
                sum(net(toDate.stream()).map(it -> held.apply(it).subtract(it))),
                sumIfAny(within.stream().filter(MovementSum::settlement).map(MovementSum::amount)));
    }

    /** Adds up those of several initiatives. */
    public static List<PeriodCash> total(Stream<PeriodCash> all) {
        Map<String, PeriodCash> totals = new TreeMap<>();
        all.forEach(it -> totals.merge(it.currency + it.projects, it, PeriodCash::plus));
        return List.copyOf(totals.values());
    }

    private List<BigDecimal> amounts() {
        return List.of(pledged, overdue, opening, received, refunded, spent, closing, unfunded);
    }

    private PeriodCash plus(PeriodCash other) {
        return new PeriodCash(
                currency,
                projects,
                pledged.add(other.pledged),
                overdue.add(other.overdue),
                opening.add(other.opening),
                received.add(other.received),
                refunded.add(other.refunded),
                spent.add(other.spent),
                closing.add(other.closing),
                unfunded.add(other.unfunded),
                sumIfAny(Stream.concat(Stream.ofNullable(settled), Stream.ofNullable(other.settled))));
    }

    /** Receipts less expenses, for each project or for all operations. */
    private static Stream<BigDecimal> net(Stream<MovementSum> sums) {
        return sums
                .collect(
                        Collectors.toMap(it -> Optional.ofNullable(it.project()), MovementSum::change, BigDecimal::add))
                .values()
                .stream();
    }

    private static @Nullable BigDecimal sumIfAny(Stream<BigDecimal> amounts) {
        return amounts.reduce(BigDecimal::add).orElse(null);
    }

    private static BigDecimal sum(Stream<BigDecimal> amounts) {
        return NormalisedNumbers.number(amounts.reduce(BigDecimal.ZERO, BigDecimal::add));
    }
}
