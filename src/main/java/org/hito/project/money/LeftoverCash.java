package org.hito.project.money;

import java.util.List;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.Contributions;
import org.hito.platform.i18n.Amounts;
import org.hito.project.register.Project;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Gives the director a to-do while a project that has ended still holds cash. */
@Component
public class LeftoverCash {

    private final Contributions contributions;
    private final ContributionBalances balances;
    private final DirectorTodos todos;
    private final Amounts amounts;
    private final MessageSource messages;

    LeftoverCash(
            Contributions contributions,
            ContributionBalances balances,
            DirectorTodos todos,
            Amounts amounts,
            MessageSource messages) {
        this.contributions = contributions;
        this.balances = balances;
        this.todos = todos;
        this.amounts = amounts;
        this.messages = messages;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void review(Project project) {
        List<Contribution> cash = project.running()
                ? List.of()
                : contributions.ofProject(project.id()).stream()
                        .filter(Contribution::cash)
                        .toList();
        ContributionBalances.Sheet sheet = balances.of(cash);
        String left = cash.stream()
                .filter(it -> sheet.of(it).left().signum() > 0)
                .map(it ->
                        "• " + it.contributor() + ": " + amounts.of(sheet.of(it).left(), it.currency()))
                .collect(Collectors.joining("\n"));
        String key = "leftover " + project.id();
        if (!left.isEmpty()) {
            todos.raise(
                    key,
                    project.initiative(),
                    text("project.leftover", project.reference()),
                    text("project.leftover.details", project.name(), left));
        }
        todos.setDone(key, left.isEmpty());
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
