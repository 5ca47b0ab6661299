package org.hito.dashboard.web;

import org.hito.dashboard.OperatingSummary;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.Initiative;
import org.hito.platform.web.DateFormatter;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds an initiative's health, operating summary and funds to its overview page. */
@Component
class InitiativeStatusSection {

    private final InitiativeHealth health;
    private final OperatingSummary operating;
    private final DateFormatter dateFormatter;
    private final FundingPeriods periods;

    InitiativeStatusSection(
            InitiativeHealth health, OperatingSummary operating, DateFormatter dateFormatter, FundingPeriods periods) {
        this.health = health;
        this.operating = operating;
        this.dateFormatter = dateFormatter;
        this.periods = periods;
    }

    void addTo(Model model, Initiative initiative) {
        Health status = health.of(initiative.id());
        model.addAttribute("health", status);
        var operation = operating.of(initiative);
        model.addAttribute("operating", operation.orElse(null));
        if (operation.isPresent() || !status.money().isEmpty()) {
            addFunds(initiative, status, model);
        }
    }

    /** The money is that of the current year, and of all years once the initiative has ended. */
    private void addFunds(Initiative initiative, Health status, Model model) {
        FundingPeriod period = initiative.status().open()
                ? periods.of(initiative.id(), dateFormatter.today().getYear())
                : null;
        model.addAttribute("period", period);
        model.addAttribute("funds", (period == null ? status : status.in(period)).money());
    }
}
