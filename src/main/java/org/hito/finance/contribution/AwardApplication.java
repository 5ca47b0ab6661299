package org.hito.finance.contribution;

import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Turns an application into a pledge, on the day of its award and for the amount awarded. A refusal can be overturned this way. */
@Order(8)
@CommandRoute(
        name = "award-application",
        summary = "Record that an application was awarded, which makes it a pledge",
        page = "/contributions/{id}/award",
        may = "award",
        notice = "funding.awarded")
@CommandForm(title = "funding.award", flatBody = true)
class AwardApplication implements FormCommand<Contribution, Contribution> {

    private final ContributionTable table;
    private final PledgeEdits edits;
    private final FundedProjectLookup projects;
    private final ClosedYearGuard closedYearGuard;
    private final MoneyEntryWarnings warnings;
    private final TeamAccess team;
    private final CommunityCalendar calendar;

    AwardApplication(
            ContributionTable table,
            PledgeEdits edits,
            FundedProjectLookup projects,
            ClosedYearGuard closedYearGuard,
            MoneyEntryWarnings warnings,
            TeamAccess team,
            CommunityCalendar calendar) {
        this.table = table;
        this.edits = edits;
        this.projects = projects;
        this.closedYearGuard = closedYearGuard;
        this.warnings = warnings;
        this.team = team;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Contribution application) {
        return application
                .active(team.permission(application.initiative()))
                .unless(!application.applied(), () -> new StateConflict("problem.application-decided"));
    }

    @Override
    public Permission precondition(Contribution application) {
        return projects.mayPledge(application.project());
    }

    @Override
    public FormPrefill prefill(Contribution application) {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("day", calendar.today().toString())
                .put("amount", application.amount());
        stillDue(application).ifPresent(it -> data.put("due", it.toString()));
        return new FormPrefill(data, Map.of(), application.currency());
    }

    /** A day that has come by the award would make the pledge overdue at once. */
    private Optional<LocalDate> stillDue(Contribution application) {
        return Optional.ofNullable(application.due()).filter(calendar.today()::isBefore);
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Contribution application) {
        return closedYearGuard.adjust(form, application.initiative());
    }

    @Override
    public Contribution execute(Contribution application, FormInput input) {
        AwardApplicationForm form =
                input.validate(AwardApplicationForm.class, answers -> answers.notInFuture("day", calendar));
        LocalDate due =
                Optional.ofNullable(form.due()).or(() -> stillDue(application)).orElse(null);
        warnings.checkAward(application.amount(), form.amount(), application.currency());
        warnings.checkDates(form.day(), due);
        closedYearGuard.announce(
                application.initiative(), form.grounds(), form.day(), Objects.requireNonNullElse(due, form.day()));
        table.award(application.id(), form.day(), form.amount(), due);
        return edits.record(application, PledgeChange.Kind.AWARDED, form.day(), Objects.toString(form.grounds(), ""));
    }
}
