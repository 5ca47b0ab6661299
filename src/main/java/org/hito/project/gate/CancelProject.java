package org.hito.project.gate;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.Target;
import org.hito.council.advisory.CloseConsultation;
import org.hito.council.session.recall.WithdrawUndecidedMatters;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectSheets;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/** Cancels a project at any stage, without waiting for its gate. Only an open vote of the council prevents it. */
@CommandRoute(
        name = "cancel-project",
        summary = "Cancel a project at any stage, with reasons",
        page = "/projects/{id}/cancel",
        may = "cancel",
        errors = CommandRoute.Errors.ALL,
        notice = "project.cancelled")
@Irreversible("confirm.cancel-project")
class CancelProject implements InputCommand<Project, ReasonRequest, None> {

    private final CancellationRule rule;
    private final DecideGate decideGate;
    private final ProjectSheets sheets;
    private final WithdrawUndecidedMatters matters;
    private final CloseConsultation consultations;
    private final TaskOperations tasks;
    private final Processes processes;
    private final MessageSource messages;
    private final Amounts amounts;

    CancelProject(
            CancellationRule rule,
            DecideGate decideGate,
            ProjectSheets sheets,
            WithdrawUndecidedMatters matters,
            CloseConsultation consultations,
            TaskOperations tasks,
            Processes processes,
            MessageSource messages,
            Amounts amounts) {
        this.rule = rule;
        this.decideGate = decideGate;
        this.sheets = sheets;
        this.matters = matters;
        this.consultations = consultations;
        this.tasks = tasks;
        this.processes = processes;
        this.messages = messages;
        this.amounts = amounts;
    }

    @Override
    public Permission permission(Project project) {
        return rule.permission(project);
    }

    @Override
    public Permission precondition(Project project) {
        return project.mustBeRunning()
                .unless(
                        matters.isVoteOpen(sheets.items(project.id())),
                        () -> new StateConflict("problem.project-in-vote"));
    }

    @Override
    public None execute(Project project, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        UUID id = project.id();
        boolean beforeGate = !waitsOnlyForDecision(id);
        matters.execute(sheets.items(id));
        sheets.of(id).stream().flatMap(it -> Stream.ofNullable(it.request())).forEach(consultations::withdraw);
        decideGate.cancel(id, grounds, rule.decider(project).rule(), beforeGate);
        processes.end(ProjectModels.GATING, List.of(id.toString()));
        return None.NONE;
    }

    /** Whether every review and consultation before the gate is done. */
    private boolean waitsOnlyForDecision(UUID project) {
        List<TaskRow> open = tasks.openInProjects(List.of(project)).stream()
                .filter(it -> it.businessKey().equals(project.toString()))
                .toList();
        return !open.isEmpty()
                && open.stream()
                        .map(TaskRow::element)
                        .allMatch(it -> ProjectModels.DECISIONS.contains(it) || it.equals(ProjectModels.ON_HOLD));
    }

    @Override
    public List<String> consequences(Project project, Target target) {
        Object[] values = {
            amounts.of(project.budget().released(), "COP"),
            amounts.of(project.budget().total(), "COP")
        };
        return List.of(messages.getMessage("confirm.cancel-project.amount", values, LocaleContextHolder.getLocale()));
    }
}
