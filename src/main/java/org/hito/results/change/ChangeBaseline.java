package org.hito.results.change;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.round.matter.PutToVote;
import org.hito.form.FieldError;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.TargetDateValidator;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;

/** Asks the initiative's council to approve another baseline for an indicator. */
@Order(4)
@CommandRoute(
        name = "change-baseline",
        summary = "Ask the council to approve another baseline",
        page = "/indicators/{id}/baseline-changes",
        operation = "indicator_change",
        may = "change",
        notice = "results.change.noted")
@CommandForm(title = "results.change", lead = "results.change.lead")
public class ChangeBaseline implements FormCommand<Indicator, None> {

    private final BaselineChanges changes;
    private final BaselineQuestion question;
    private final Initiatives initiatives;
    private final PutToVote putToVote;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final TeamAccess access;
    private final IndicatorChanges indicatorChanges;

    ChangeBaseline(
            BaselineChanges changes,
            BaselineQuestion question,
            Initiatives initiatives,
            PutToVote putToVote,
            AuditLog auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            TeamAccess access,
            IndicatorChanges indicatorChanges) {
        this.changes = changes;
        this.question = question;
        this.initiatives = initiatives;
        this.putToVote = putToVote;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.access = access;
        this.indicatorChanges = indicatorChanges;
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
                .unless(it.baseline() == null, () -> new StateConflict("problem.baseline-missing", it.name()))
                .unless(
                        initiatives.get(it.initiative()).body() == null,
                        () -> new StateConflict("problem.no-deciding-body"))
                .unless(
                        changes.pending(it.id()).isPresent(),
                        () -> new StateConflict("problem.baseline-change-pending", it.name()))
                .unless(
                        indicatorChanges.pending(it).isPresent(),
                        () -> new StateConflict("problem.indicator-change-pending", it.name()));
    }

    @Override
    public None execute(Indicator indicator, FormInput input) {
        UUID id = indicator.id();
        ChangeBaselineForm form = input.validate(ChangeBaselineForm.class, answers -> wrong(indicator, answers));
        UUID item = putToVote.execute(question.about(indicator, form));
        BaselineChange requested = new BaselineChange(
                UUID.randomUUID(),
                id,
                form.read(),
                form.targets(),
                form.grounds().strip(),
                item,
                BaselineChange.Status.PENDING);
        Instant now = clock.instant();
        changes.add(requested, currentUser.person(), now);
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(indicator.initiative()), ResultAuditEvents.BASELINE_CHANGE_ASKED)
                        .with("id", id.toString())
                        .with("indicator", indicator.name())
                        .with("baseline", requested.baseline().value())
                        .with("day", requested.baseline().on().toString())
                        .with("source", requested.baseline().source())
                        .with("targets", question.targets(form.targets()))
                        .with("allTargets", requested.auditTargets())
                        .with("item", item.toString())
                        .with("grounds", requested.grounds())
                        .with("askedAt", now.toString()));
        return None.NONE;
    }

    /** The new baseline's date must follow the current one's and must not be in the future. */
    private List<FieldError> wrong(Indicator indicator, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture("baselineDate", calendar));
        answers.day("baselineDate").ifPresent(it -> errors.addAll(TargetDateValidator.after(it, answers)));
        Baseline running = indicator.baseline();
        if (running != null) {
            errors.addAll(answers.notBefore("baselineDate", running.on()));
        }
        return errors;
    }
}
