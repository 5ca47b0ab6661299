package org.hito.project.money;

import java.util.List;
import org.hito.finance.ledger.PesoValues;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Gives the director a to-do while a project has expenses in other currencies without a value in pesos. Up to Hito 0.6.0, none had one. */
@Component
record UnvaluedExpenses(
        PesoValues values, Projects projects, Initiatives initiatives, DirectorTodos todos, MessageSource messages)
        implements UpgradeStep {

    @Override
    public int number() {
        return 10;
    }

    @Override
    public List<Work> find() {
        return Work.perInitiative(values.initiativesWithUnvaluedExpenses(), initiative -> {
            if (initiatives.status(initiative) != InitiativeStatus.CLOSED) {
                projects.names(initiative).keySet().stream()
                        .map(projects::get)
                        .filter(this::hasAny)
                        .forEach(it -> todos.raise(
                                key(it),
                                initiative,
                                text("project.unvalued", it.reference()),
                                text("project.unvalued.details", it.name())));
            }
        });
    }

    /** Completes the to-do once the last of them is valued or annulled. */
    void review(Project project) {
        if (!hasAny(project)) {
            todos.setDone(key(project), true);
        }
    }

    private boolean hasAny(Project project) {
        return values.ofProject(project.id()).stream().anyMatch(it -> it.pesoValue() == null);
    }

    private static String key(Project project) {
        return "unvalued " + project.id();
    }

    private String text(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
