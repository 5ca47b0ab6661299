package org.hito.finance.totals.web;

import java.util.List;
import org.hito.finance.contribution.web.ContributionJson;
import org.hito.finance.contribution.web.ContributionViews;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.totals.Funding;
import org.hito.finance.totals.FundingOfInitiative;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The funding page of an initiative: its financial totals and the contributions that make them up. */
@Controller
@RequestMapping("/initiatives/{id}/funding")
class FundingPages {

    private final FundingOfInitiative funding;
    private final ChargeReader chargeReader;
    private final ContributionViews views;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final InitiativeFrames frames;
    private final Lists lists;
    private final FundingPeriodSection period;

    FundingPages(
            FundingOfInitiative funding,
            ChargeReader chargeReader,
            ContributionViews views,
            InitiativeAccess access,
            TeamAccess team,
            InitiativeFrames frames,
            Lists lists,
            FundingPeriodSection period) {
        this.funding = funding;
        this.chargeReader = chargeReader;
        this.views = views;
        this.access = access;
        this.team = team;
        this.frames = frames;
        this.lists = lists;
        this.period = period;
    }

    @GetMapping
    String funding(@PathVariable String id, @RequestParam(required = false) @Nullable String year, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        Funding found = funding.of(initiative.id());
        List<ContributionJson> all = views.all(found.contributions());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("funding", found);
        model.addAttribute("applications", views.all(funding.applications(initiative)));
        period.addTo(model, initiative, year);
        model.addAttribute(
                "left",
                initiative.status() == InitiativeStatus.CLOSED
                        ? all.stream()
                                .filter(it -> it.inKind() == null
                                        && it.balance()
                                                        .add(it.settledAtClosure())
                                                        .signum()
                                                > 0)
                                .toList()
                        : List.of());
        model.addAttribute("services", chargeReader.of(initiative.id()));
        model.addAttribute("recorded", team.mayRecord(initiative));
        ContributionColumns.list(lists, all).addTo(model);
        return "finance/funding";
    }
}
