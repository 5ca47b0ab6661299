package org.hito.dashboard.report;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.dashboard.Achievements;
import org.hito.operation.commentary.ReportComment;
import org.hito.results.base.BusinessBaseCoverage;
import org.jspecify.annotations.Nullable;

/**
 * What firms gained from initiatives in a report's period (sales, joint purchases, services), with the directors' comments.
 *
 * @param total counts each firm once, however many initiatives it is in
 * @param fewSellers whether a total of sales covers fewer than five firms. Only the team and auditors get such a total
 */
public record ReportAchievements(
        LocalDate from, LocalDate to, Numbers total, List<Item> initiatives, boolean fewSellers) {

    @Schema(name = "InitiativeAchievements")
    public record Item(
            UUID id,
            String reference,
            String name,
            Numbers numbers,
            @Nullable ReportComment comment) {

        boolean hasContent() {
            return comment != null
                    || numbers.salesWithheld()
                    || !numbers.sales().isEmpty()
                    || numbers.jointPurchases().signum() > 0
                    || numbers.firmsServed() > 0;
        }
    }

    /** Leaves out initiatives that add nothing to the total. */
    ReportAchievements only(Set<UUID> ids) {
        return new ReportAchievements(
                from,
                to,
                total,
                initiatives.stream().filter(it -> ids.contains(it.id())).toList(),
                fewSellers);
    }

    /**
     * @param sales by currency, without those that are withheld from the reader
     * @param jointPurchases in Colombian pesos
     * @param participants the firms that take part at the end of the period
     * @param baseFirms the size of the business base; zero without an extract of the mercantile register
     * @param baseShare {@code participantsInBase} divided by {@code baseFirms}, from 0 to 1
     * @param firmsRecorded false for a period before Hito kept the initiative; in a total, before it kept the first. The
     *     participants and the base are then unknown, and given as zero
     */
    @Schema(name = "AchievementNumbers")
    public record Numbers(
            Map<String, BigDecimal> sales,
            boolean salesWithheld,
            BigDecimal jointPurchases,
            int firmsServed,
            int participants,
            int participantsInBase,
            int baseFirms,
            @Nullable BigDecimal baseShare,
            boolean firmsRecorded) {

        static Numbers of(Achievements.Totals totals, BusinessBaseCoverage.@Nullable Count recorded) {
            BusinessBaseCoverage.Count base = recorded == null ? BusinessBaseCoverage.Count.NONE : recorded;
            return new Numbers(
                    totals.sales(),
                    totals.salesWithheld(),
                    totals.jointPurchases(),
                    totals.firmsServed(),
                    base.participants(),
                    base.participating(),
                    base.firms(),
                    base.share(),
                    recorded != null);
        }
    }
}
