package org.hito.operation.year.submission;

import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.action.ActionAccess;
import org.hito.operation.year.amendment.PlanEdits;
import org.hito.operation.year.budget.AmendmentStatus;
import org.hito.operation.year.query.ApprovedPlans;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/** Puts the changes to an approved plan before the promoter council. Work goes on while it decides. */
@CommandRoute(
        name = "amend-plan",
        summary = "Put the changes to an approved plan, or another goal, before the promoter council",
        page = "/initiatives/{id}/years/{year:int}/amendments",
        api = "POST /api/initiatives/{id}/years/{year:number}/amendments",
        errors = CommandRoute.Errors.ALL,
        notice = "operation.amendment.submitted")
public class AmendPlan implements InputCommand<OperatingYear, AmendPlan.PlanAmendment, None> {

    /** @param goal another goal for the year, or null to keep it */
    public record PlanAmendment(
            @Nullable String grounds, @Nullable String goal) {}

    private static final int MAX_GOAL = 1_000;

    private final InitiativeAccess initiatives;
    private final ActionAccess access;
    private final ApprovedPlans plans;
    private final YearSubmissions submissions;
    private final PlanEdits edits;

    AmendPlan(
            InitiativeAccess initiatives,
            ActionAccess access,
            ApprovedPlans plans,
            YearSubmissions submissions,
            PlanEdits edits) {
        this.initiatives = initiatives;
        this.access = access;
        this.plans = plans;
        this.submissions = submissions;
        this.edits = edits;
    }

    @Override
    public Permission permission(OperatingYear year) {
        return initiatives
                .permission(initiatives.visible(year.initiative()), TeamRole.DIRECTOR)
                .and(access.permissionToChange(year));
    }

    @Override
    public Permission precondition(OperatingYear year) {
        return Permission.granted()
                .unless(plans.of(year).pending() != null, () -> StateConflict.harmless("problem.amendment-pending"));
    }

    @Override
    public None execute(OperatingYear year, PlanAmendment input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        String typed = input.goal();
        String goal = typed == null || typed.isBlank() ? year.goal() : check.text("goal", typed, MAX_GOAL);
        check.validate();
        if (plans.of(year).amendment() == AmendmentStatus.NONE && Objects.equals(goal, year.goal())) {
            throw new StateConflict("problem.amendment-empty");
        }
        submissions.submitAmendment(year, goal, grounds);
        edits.changed(year);
        return None.NONE;
    }
}
