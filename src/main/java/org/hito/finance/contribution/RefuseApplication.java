package org.hito.finance.contribution;

import org.hito.command.CommandRoute;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.node.JsonNodeFactory;

/** Ends an application that its funder has turned down. */
@Order(9)
@CommandRoute(
        name = "refuse-application",
        summary = "Record that an application was refused",
        page = "/contributions/{id}/refusal",
        may = "refuse",
        notice = "funding.refused")
@CommandForm(title = "funding.refusal", flatBody = true)
class RefuseApplication implements FormCommand<Contribution, Contribution> {

    private final ContributionTable table;
    private final PledgeEdits edits;
    private final TeamAccess team;
    private final CommunityCalendar calendar;

    RefuseApplication(ContributionTable table, PledgeEdits edits, TeamAccess team, CommunityCalendar calendar) {
        this.table = table;
        this.edits = edits;
        this.team = team;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Contribution application) {
        return application
                .active(team.permission(application.initiative()))
                .unless(
                        application.status() != ContributionStatus.APPLIED,
                        () -> new StateConflict("problem.application-decided"));
    }

    @Override
    public FormPrefill prefill(Contribution application) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("day", calendar.today().toString()));
    }

    @Override
    public Contribution execute(Contribution application, FormInput input) {
        RefuseApplicationForm form =
                input.validate(RefuseApplicationForm.class, answers -> answers.notInFuture("day", calendar));
        table.refuse(application.id());
        return edits.record(
                application,
                PledgeChange.Kind.REFUSED,
                form.day(),
                form.grounds().strip());
    }
}
