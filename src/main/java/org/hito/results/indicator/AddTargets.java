package org.hito.results.indicator;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;

/**
 * Adds targets to an indicator. They must be dated in the future and after its last target. Existing targets are not
 * changed.
 */
@Order(3)
@CommandRoute(
        name = "add-targets",
        summary = "Add targets after an indicator's last one",
        page = "/indicators/{id}/targets",
        operation = "indicator_aim",
        may = "aim",
        notice = "results.aim.noted")
@CommandForm(title = "results.aim", lead = "results.aim.lead")
public class AddTargets implements FormCommand<Indicator, None> {

    private final IndicatorTable table;
    private final IndicatorAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final TeamAccess access;

    AddTargets(IndicatorTable table, IndicatorAuditWriter auditLog, CommunityCalendar calendar, TeamAccess access) {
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
    public None execute(Indicator indicator, FormInput input) {
        List<Target> targets = input.validate(
                        AddTargetsForm.class, answers -> TargetDateValidator.after(last(indicator), answers))
                .targets();
        Series running = indicator.running();
        table.addTargets(indicator.id(), running.number(), running.targets().size(), targets);
        auditLog.targetsAdded(indicator, targets);
        return None.NONE;
    }

    /**
     * Returns the date after which new targets must fall: today or the last target's date. Targets cannot be set for the
     * past.
     */
    private LocalDate last(Indicator indicator) {
        LocalDate today = calendar.today();
        return indicator.running().targets().stream()
                .map(Target::by)
                .max(Comparator.naturalOrder())
                .filter(it -> it.isAfter(today))
                .orElse(today);
    }
}
