package org.hito.dashboard.web;

import java.util.List;
import org.hito.dashboard.OperatingSummary;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.dashboard.status.Level;
import org.hito.dashboard.status.StatusMarks;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.Initiative;
import org.hito.initiative.schedule.DateMove;
import org.hito.initiative.schedule.DateMoves;
import org.hito.initiative.schedule.Outlooks;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.YearStatus;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds an initiative's health, operating summary and funds to its overview page. */
@Component
class InitiativeStatusSection {

    /** @param moves the changes of its due date, oldest first */
    public record NextAction(YearAction action, List<DateMove> moves, Level level) {}

    private final InitiativeHealth health;
    private final Outlooks outlooks;
    private final OperatingSummary operating;
    private final DateFormatter dateFormatter;
    private final FundingPeriods periods;
    private final DateMoves dateMoves;
    private final StatusMarks marks;

    InitiativeStatusSection(
            InitiativeHealth health,
            Outlooks outlooks,
            OperatingSummary operating,
            DateFormatter dateFormatter,
            FundingPeriods periods,
            DateMoves dateMoves,
            StatusMarks marks) {
        this.health = health;
        this.outlooks = outlooks;
        this.operating = operating;
        this.dateFormatter = dateFormatter;
        this.periods = periods;
        this.dateMoves = dateMoves;
        this.marks = marks;
    }

    void addTo(Model model, Initiative initiative) {
        Health status = health.of(initiative.id());
        model.addAttribute("health", status);
        model.addAttribute("outlook", outlooks.of(initiative));
        model.addAttribute("today", dateFormatter.today());
        var operation = operating.of(initiative);
        model.addAttribute("operating", operation.orElse(null));
        operation.ifPresent(it -> model.addAttribute("nextActions", nextActions(initiative, it)));
        if (operation.isPresent() || !status.money().isEmpty()) {
            addFunds(initiative, status, model);
        }
    }

    /** Empty until the year's plan is approved. */
    private List<NextAction> nextActions(Initiative initiative, OperatingSummary.View operation) {
        RunningYear running = operation.running();
        if (running == null || running.year().status() == YearStatus.PLANNING) {
            return List.of();
        }
        return operation.actions().stream()
                .map(action -> {
                    List<DateMove> moves = dateMoves.in(initiative.id()).of(action.id());
                    return new NextAction(action, moves, marks.action(action, moves));
                })
                .toList();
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
