package org.hito.finance.classification.web;

import jakarta.servlet.http.HttpServletResponse;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.command.Redirect;
import org.hito.command.Selection;
import org.hito.command.Target;
import org.hito.finance.classification.AssignExpenses;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FormInvalid;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.problem.ApiWarning;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Asks for the plan action of the expenses that were selected in a ledger. */
@Controller
class AssignmentPages {

    /**
     * @param ignored the selected rows that are no expenses
     * @param closed whether a year of the expenses is closed
     */
    record AssignmentView(
            String path, String back, List<Expense> expenses, int ignored, List<FormOption> actions, boolean closed) {}

    record Expense(UUID id, String title, @Nullable String action) {}

    private final InitiativeAccess access;
    private final LedgerEntries entries;
    private final EntryTitles titles;
    private final ExpenseActions actions;
    private final ClosedYearGuard closedYearGuard;
    private final Commands commands;
    private final MessageSource messages;
    private final TeamAccess team;

    AssignmentPages(
            InitiativeAccess access,
            LedgerEntries entries,
            EntryTitles titles,
            ExpenseActions actions,
            ClosedYearGuard closedYearGuard,
            Commands commands,
            MessageSource messages,
            TeamAccess team) {
        this.access = access;
        this.entries = entries;
        this.titles = titles;
        this.actions = actions;
        this.closedYearGuard = closedYearGuard;
        this.commands = commands;
        this.messages = messages;
        this.team = team;
    }

    @GetMapping("/initiatives/{initiative}/movements/assign")
    @TodayOnly
    String form(@PathVariable String initiative, Selection selection, Model model) {
        return show(initiative, selection, model);
    }

    @PostMapping("/initiatives/{id}/movements/assign")
    String assign(
            @PathVariable String id,
            AssignExpenses.ExpensesToAssign input,
            @RequestParam(required = false) @Nullable String back,
            HttpServletResponse response,
            Model model,
            RedirectAttributes flash) {
        Selection selection = new Selection(input.movements(), back);
        try {
            int assigned = commands.run(AssignExpenses.class, Target.NONE.with("id", id), input)
                    .assigned();
            List<ApiWarning> doubts = PlausibilityWarnings.take();
            String notice = Stream.concat(
                            Stream.of(text("ledger.assign.done", assigned)),
                            doubts.stream().map(ApiWarning::text))
                    .collect(Collectors.joining(" "));
            return new Redirect(selection.backPath(), Map.of())
                    .notice(notice, doubts.isEmpty() ? "good" : "warm")
                    .send(flash);
        } catch (FormInvalid invalid) {
            response.setStatus(invalid.status().value());
            model.addAttribute("error", invalid.errors().get(0).message());
        } catch (StateConflict conflict) {
            response.setStatus(conflict.status().value());
            model.addAttribute("error", text(conflict.messageKey(), conflict.args()));
        }
        model.addAttribute("sent", input);
        return show(id, selection, model);
    }

    private String show(String id, Selection selection, Model model) {
        Initiative initiative = access.requireWorkAccess(Ids.ofInitiative(id));
        team.memberPermission(initiative).require();
        List<LedgerEntry> expenses =
                entries
                        .all(selection.ids().stream()
                                .flatMap(it -> Ids.find(it).stream())
                                .toList())
                        .stream()
                        .filter(it -> it.initiative().equals(initiative.id()) && !it.receipt() && !it.annulled())
                        .toList();
        model.addAttribute(
                "view",
                new AssignmentView(
                        "/initiatives/" + initiative.id() + "/movements/assign",
                        selection.backPath(),
                        expenses.stream()
                                .map(it -> new Expense(it.id(), titles.of(it), it.actionName()))
                                .toList(),
                        selection.ids().size() - expenses.size(),
                        actions.options(initiative.id(), null),
                        closedYearGuard.isClosed(
                                initiative.id(),
                                expenses.stream().map(LedgerEntry::day).toArray(LocalDate[]::new))));
        return "finance/assign";
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
