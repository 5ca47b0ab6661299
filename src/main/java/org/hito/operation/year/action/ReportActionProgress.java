package org.hito.operation.year.action;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.audit.ChangeLog;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.ActionMove;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.UnfinishedPredecessors;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The command with which an initiative's team reports the progress of an action in the annual plan. A new end date can
 * also move the actions that depend on it.
 */
@CommandRoute(
        name = ReportActionProgress.NAME,
        summary = "Report the progress of an action, and optionally move its end",
        page = "/initiatives/{id}/years/{year:int}/actions/{action}",
        api = "POST /api/initiatives/{id}/years/{year:number}/actions/{action}",
        operation = "year_tell",
        customPage = true)
public class ReportActionProgress
        implements InputCommand<PlannedAction, ActionProgressRequest, None>,
                ApiView<PlannedAction, YearView>,
                InlineEdit<PlannedAction> {

    /**
     * @param note null keeps the previous note
     * @param end a new last day, or null
     * @param following whether dependent actions move as well
     * @param grounds why the end moves, or null
     */
    public record ProgressReport(
            int progress,
            @Nullable String note,
            @Nullable LocalDate end,
            boolean following,
            @Nullable String grounds) {}

    static final String NAME = "tell-action";

    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final ActionBaselines baselines;
    private final UnfinishedPredecessors predecessors;
    private final WorkingDays workingDays;
    private final CommunityCalendar communityCalendar;
    private final AuditLog auditLog;
    private final ActionAccess access;
    private final ProgressRules rules;
    private final ReadYear read;
    private final ContinuedProgress continued;

    ReportActionProgress(
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            ActionBaselines baselines,
            UnfinishedPredecessors predecessors,
            WorkingDays workingDays,
            CommunityCalendar communityCalendar,
            AuditLog auditLog,
            ActionAccess access,
            ProgressRules rules,
            ReadYear read,
            ContinuedProgress continued) {
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.baselines = baselines;
        this.predecessors = predecessors;
        this.workingDays = workingDays;
        this.communityCalendar = communityCalendar;
        this.auditLog = auditLog;
        this.access = access;
        this.rules = rules;
        this.read = read;
        this.continued = continued;
    }

    @Override
    public Permission permission(PlannedAction subject) {
        return access.permission(subject.year());
    }

    /** Returns the moves that this report would cause. Changes nothing. */
    public List<ActionMove> preview(PlannedAction subject, ActionProgressRequest input) {
        permission(subject).require();
        ProgressReport progressReport = rules.read(subject.year(), subject.action(), input);
        return moves(actions.of(subject.year().id()), subject.action(), progressReport);
    }

    @Override
    public List<EditField> fields(PlannedAction subject, Target posted) {
        return List.of(
                EditField.of(
                        "progress", "operation.tell.progress", subject.action().progress()),
                EditField.of("lastNote", "operation.tell.note", subject.action().note()),
                EditField.of(
                        "plannedEnd", "conflict.action-end", subject.action().end()),
                EditField.of("note", "operation.tell.note", null),
                EditField.of("end", "operation.tell.end", null),
                EditField.of("grounds", "operation.tell.grounds", null));
    }

    @Override
    public ChangeLog changes(PlannedAction subject) {
        return ChangeLog.ofInitiative(
                        subject.year().initiative(),
                        OperationAuditEvents.ACTION_TOLD,
                        OperationAuditEvents.ACTION_TOLD_BY_OWNER,
                        SharedAuditEvents.ACTION_MOVED)
                .about(subject.year().number(), subject.action().name());
    }

    @Override
    public None execute(PlannedAction subject, ActionProgressRequest input, InputCheck check) {
        ProgressReport progressReport = rules.read(subject.year(), subject.action(), input, check);
        UUID id = subject.action().id();
        OperatingYear operatingYear =
                operatingYearRepository.change(subject.year().id(), OperatingYear::requireUnderWay);
        List<YearAction> plan = actions.of(operatingYear.id());
        for (ActionMove move : moves(plan, ActionAccess.in(plan, id), progressReport)) {
            actions.change(move.after());
            auditLog.record(
                    PlanActionAudit.changed(operatingYear, SharedAuditEvents.ACTION_MOVED, move.before(), move.after())
                            .changed(
                                    "end",
                                    move.before().end().toString(),
                                    move.after().end().toString())
                            .with("date", move.after().end().toString())
                            .with("grounds", progressReport.grounds()));
        }
        store(operatingYear, id, progressReport.progress(), progressReport.note(), OperationAuditEvents.ACTION_TOLD);
        return None.NONE;
    }

    @Override
    public YearView view(PlannedAction subject) {
        return read.of(subject.year());
    }

    /** Records a report from an action's owner, who has no account. */
    @Transactional(propagation = Propagation.MANDATORY)
    void byOwner(OperatingYear seen, YearAction action, int progress, @Nullable String note) {
        store(
                operatingYearRepository.change(seen.id(), OperatingYear::requireUnderWay),
                action.id(),
                progress,
                note,
                OperationAuditEvents.ACTION_TOLD_BY_OWNER);
    }

    private void store(OperatingYear operatingYear, UUID id, int progress, @Nullable String note, String event) {
        YearAction action = ActionAccess.in(actions.of(operatingYear.id()), id);
        baselines.freezeIfStarting(operatingYear, action, progress);
        YearAction reported = action.progressed(progress, note).begunBy(communityCalendar.today());
        actions.change(reported);
        auditLog.record(PlanActionAudit.progressEntry(operatingYear, event, action, reported, note));
        continued.follow(operatingYear, action, reported);
        predecessors.logEarlyStarts(operatingYear, action.ahead() && progress > 0 ? List.of(id) : List.of());
    }

    private List<ActionMove> moves(List<YearAction> plan, YearAction action, ProgressReport progressReport) {
        return progressReport.end() == null
                ? List.of()
                : ActionMove.of(plan, action, progressReport.end(), progressReport.following(), workingDays);
    }
}
