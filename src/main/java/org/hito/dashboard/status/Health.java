package org.hito.dashboard.status;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.YearGap;
import org.jspecify.annotations.Nullable;

/**
 * How well an initiative is doing: a severity level overall and for each dimension, with reasons. The levels are the same
 * for every reader. The reasons name only records that the reader may see.
 *
 * @param overall the worst level of the dimensions
 * @param dimensions always all five
 * @param money one entry per currency, starting with the currency of the resource plan
 * @param rescheduled the open milestones, actions of the running year and outstanding pledges whose date has been moved
 */
@Schema(name = "InitiativeHealth")
public record Health(
        UUID initiative, Level overall, List<Rating> dimensions, List<Money> money, List<Rescheduled> rescheduled) {

    /** @param reasons worst first */
    @Schema(name = "HealthRating")
    public record Rating(Dimension name, Level level, List<Reason> reasons) {

        /** Whether the level comes from records that the reader may not see. */
        public boolean restricted() {
            return level.needsAttention() && reasons.stream().noneMatch(it -> it.level() == level);
        }
    }

    /** @param url the page of the record that causes it */
    @Schema(name = "HealthReason")
    public record Reason(Level level, String text, String url) {}

    /**
     * A due date that has been moved.
     *
     * @param grounds the reason for the latest move; null if none was given
     * @param text a sentence with the record's name, both dates and the reason
     */
    @Schema(name = "HealthRescheduled")
    public record Rescheduled(
            String name,
            LocalDate firstDue,
            LocalDate due,
            @Nullable String grounds,
            String text,
            String url) {}

    /**
     * Totals in one currency, in cash and in kind. All except {@code projectFunds} are operating funds.
     *
     * @param needed null if there is no resource plan in this currency
     * @param gap what the year's budget lacks after its opening cash, its receipts and what is outstanding. Beside the totals of all years, it is that of the current year
     * @param missing the part of the need that nobody has pledged
     * @param overdue the outstanding part of the pledges whose due date has passed
     * @param projectFunds pledged to projects
     */
    @Schema(name = "HealthMoney")
    public record Money(
            String currency,
            @Nullable BigDecimal needed,
            BigDecimal pledged,
            BigDecimal received,
            BigDecimal spent,
            BigDecimal gap,
            BigDecimal missing,
            BigDecimal overdue,
            BigDecimal projectFunds) {

        public static List<Money> of(List<CurrencyTotals> totals, @Nullable YearGap gap) {
            return totals.stream().map(it -> of(it, gap)).toList();
        }

        private static Money of(CurrencyTotals totals, @Nullable YearGap gap) {
            return new Money(
                    totals.currency(),
                    totals.needed(),
                    totals.operating().promised(),
                    totals.operating().received(),
                    totals.operating().spent(),
                    YearGap.amountIn(gap, totals.currency()),
                    totals.missing(),
                    totals.overdue(),
                    totals.projects().promised());
        }
    }

    static final Comparator<Reason> WORST_FIRST =
            Comparator.comparing(Reason::level).reversed();

    /** The same status with the money of a period. The levels do not depend on the period. */
    public Health in(FundingPeriod period) {
        return new Health(initiative, overall, dimensions, Money.of(period.totals(), period.gap()), rescheduled);
    }

    /** The reasons of all dimensions, worst first. */
    public List<Reason> reasons() {
        return dimensions.stream()
                .flatMap(it -> it.reasons().stream())
                .sorted(WORST_FIRST)
                .toList();
    }

    /** Whether the overall level comes from records that the reader may not see. */
    public boolean restricted() {
        return overall.needsAttention() && reasons().stream().noneMatch(it -> it.level() == overall);
    }

    public List<Rating> applicable() {
        return dimensions.stream()
                .filter(it -> it.level() != Level.NOT_APPLICABLE)
                .toList();
    }

    public List<Rating> notApplicable() {
        return dimensions.stream()
                .filter(it -> it.level() == Level.NOT_APPLICABLE)
                .toList();
    }

    public Level level(Dimension dimension) {
        return dimensions.stream()
                .filter(it -> it.name() == dimension)
                .findFirst()
                .orElseThrow()
                .level();
    }
}
