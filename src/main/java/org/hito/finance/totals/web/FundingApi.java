package org.hito.finance.totals.web;

import io.swagger.v3.oas.annotations.Operation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.finance.contribution.web.ContributionJson;
import org.hito.finance.contribution.web.ContributionViews;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.ServiceIncome;
import org.hito.finance.totals.BudgetLineTotal;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.finance.totals.Funding;
import org.hito.finance.totals.FundingCoverage;
import org.hito.finance.totals.FundingOfInitiative;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for an initiative's funding. */
@RestController
class FundingApi {

    private final FundingOfInitiative funding;
    private final InitiativeAccess access;
    private final ContributionViews views;
    private final ChargeReader chargeReader;
    private final FundingPeriods periods;

    FundingApi(
            FundingOfInitiative funding,
            InitiativeAccess access,
            ContributionViews views,
            ChargeReader chargeReader,
            FundingPeriods periods) {
        this.funding = funding;
        this.access = access;
        this.views = views;
        this.chargeReader = chargeReader;
        this.periods = periods;
    }

    /**
     * @param plan the resource plan of phase III, or null
     * @param coverage in the plan's currency, without contributions to projects; null without a plan
     * @param sources promised, received and spent by currency and source, projects included
     * @param applications the open and refused ones, which are in no total
     * @param services the amounts charged and paid for services, by currency; not part of the other totals
     * @param overdue by currency, the outstanding part of the operating pledges whose due date has passed
     */
    record FundingJson(
            @Nullable ResourcePlan plan,
            @Nullable FundingCoverage coverage,
            List<Funding.BySource> sources,
            List<ContributionJson> contributions,
            List<ContributionJson> late,
            List<ContributionJson> applications,
            List<ServiceIncome> services,
            Map<String, BigDecimal> overdue) {}

    @GetMapping("/api/initiatives/{id}/funding")
    @Operation(
            summary = "Read the funding of an initiative",
            description =
                    "Councils and advisers get the totals; `contributions`, `late` and `applications` are empty for them.")
    FundingJson funding(@PathVariable String id) {
        Initiative visible = access.visible(Ids.ofInitiative(id));
        UUID initiative = visible.id();
        Funding it = funding.of(initiative);
        return new FundingJson(
                it.plan(),
                it.coverage(),
                it.sources(),
                views.all(it.contributions()),
                views.all(it.late()),
                views.all(funding.applications(visible)),
                chargeReader.of(initiative),
                it.totals().stream().collect(Collectors.toMap(CurrencyTotals::currency, CurrencyTotals::overdue)));
    }

    /** @param mayWithhold whether the item without a budget line may include single expenses of other lines, for a reader who may not see those */
    record BudgetLines(List<BudgetLineTotal> items, boolean mayWithhold) {}

    @GetMapping("/api/initiatives/{id}/funding/budget-lines")
    @Operation(summary = "Sum the expenses of an initiative by budget line, in one year or in all")
    BudgetLines budgetLines(@PathVariable String id, @RequestParam(required = false) @Nullable Integer year) {
        List<BudgetLineTotal> lines =
                periods.of(access.visible(Ids.ofInitiative(id)).id(), year).budgetLines();
        return new BudgetLines(lines, BudgetLineTotal.mayWithhold(lines));
    }
}
