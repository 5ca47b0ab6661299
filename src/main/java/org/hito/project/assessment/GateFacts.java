package org.hito.project.assessment;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.project.register.Deliverable;
import org.jspecify.annotations.Nullable;

/**
 * What a project's records say at a gate. Decisions store this record, so its component names are permanent. Amounts are in pesos.
 *
 * @param pledged in cash and in kind
 * @param received less refunds
 * @param releasedBefore by the earlier gates
 * @param unfunded the spending that no receipt covers
 * @param pledgedInOtherCurrencies pledges that {@code pledged} leaves out, each as an amount and a currency: "2500 USD"
 */
public record GateFacts(
        BigDecimal budget,
        BigDecimal pledged,
        BigDecimal received,
        BigDecimal releasedBefore,
        BigDecimal spent,
        BigDecimal unfunded,
        List<String> pledgedInOtherCurrencies,
        DeliverableCounts deliverables,
        List<Result> results) {

    private static final BigDecimal TWO = BigDecimal.valueOf(2);

    public GateFacts {
        budget = NormalisedNumbers.number(budget);
        pledged = NormalisedNumbers.number(pledged);
        received = NormalisedNumbers.number(received);
        releasedBefore = NormalisedNumbers.number(releasedBefore);
        spent = NormalisedNumbers.number(spent);
        unfunded = NormalisedNumbers.number(unfunded);
        pledgedInOtherCurrencies = List.copyOf(pledgedInOtherCurrencies);
        Objects.requireNonNull(deliverables);
        results = List.copyOf(results);
    }

    /** @param overdue those still in progress after their due date */
    public record DeliverableCounts(int planned, int done, int dropped, int overdue) {

        static DeliverableCounts of(List<Deliverable> all, LocalDate today) {
            return new DeliverableCounts(
                    all.size(),
                    count(all, it -> it.status() == Deliverable.Status.DONE),
                    count(all, it -> it.status() == Deliverable.Status.DROPPED),
                    count(all, it -> it.open() && it.dueOn().isBefore(today)));
        }

        private static int count(List<Deliverable> all, Predicate<Deliverable> test) {
            return (int) all.stream().filter(test).count();
        }
    }

    /** @param measured null until the results are reported */
    @Schema(name = "GateResultFact")
    public record Result(
            String indicator,
            BigDecimal baseline,
            BigDecimal target,
            @Nullable BigDecimal measured) {

        public Result {
            baseline = NormalisedNumbers.number(baseline);
            target = NormalisedNumbers.number(target);
            measured = measured == null ? null : NormalisedNumbers.number(measured);
        }

        /** A target that equals the baseline does not say whether more or less is better. */
        boolean hasDirection() {
            return target.compareTo(baseline) != 0;
        }

        /** Whether the value has come less than half the way from its baseline to its target, which may lie above or below. */
        boolean underHalfway() {
            if (measured == null || !hasDirection()) {
                return false;
            }
            boolean falls = target.compareTo(baseline) < 0;
            int order = measured.multiply(TWO).compareTo(baseline.add(target));
            return falls ? order > 0 : order < 0;
        }
    }

    /** Hito converts nothing, so it cannot tell this of a project with pledges in other currencies. */
    boolean underHalfPledged() {
        return pledgedInOtherCurrencies.isEmpty() && pledged.multiply(TWO).compareTo(budget) < 0;
    }

    boolean hasDroppedOrOverdueDeliverable() {
        return deliverables.dropped() + deliverables.overdue() > 0;
    }

    boolean hasUnfundedSpending() {
        return unfunded.signum() > 0;
    }

    public boolean spentNothingOfItsRelease() {
        return releasedBefore.signum() > 0 && spent.signum() == 0;
    }

    boolean mostResultsUnderHalf() {
        return 2 * results.stream().filter(Result::underHalfway).count()
                > results.stream().filter(Result::hasDirection).count();
    }
}
