package org.hito.results.indicator;

import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;

/** Sets the baseline of an indicator that has none. */
@Order(2)
@CommandRoute(
        name = "freeze-baseline",
        summary = "Freeze the baseline of an indicator that has none",
        page = "/indicators/{id}/baseline",
        operation = "indicator_freeze",
        may = "freeze",
        notice = "results.baseline.noted")
@CommandForm(title = "results.baseline", lead = "results.baseline.lead")
@Irreversible("confirm.freeze-baseline")
class FreezeBaseline implements FormCommand<Indicator, None> {

    private final IndicatorTable table;
    private final IndicatorAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final TeamAccess access;

    FreezeBaseline(IndicatorTable table, IndicatorAuditWriter auditLog, CommunityCalendar calendar, TeamAccess access) {
        this.table = table;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.access = access;
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Indicator indicator) {
        return form.withSchema(form.schema().inUnit(indicator.unit()));
    }

    @Override
    public Permission permission(Indicator indicator) {
        return access.permission(indicator.initiative());
    }

    @Override
    public Permission precondition(Indicator it) {
        return Permission.granted()
                .unless(it.baseline() != null, () -> new StateConflict("problem.baseline-frozen", it.name()));
    }

    @Override
    public None execute(Indicator indicator, FormInput input) {
        Baseline baseline = input.validate(
                        FreezeBaselineForm.class, answers -> answers.notInFuture("baselineDate", calendar))
                .read();
        table.freeze(indicator.id(), indicator.running().number(), baseline);
        auditLog.frozen(indicator, baseline);
        return None.NONE;
    }
}
