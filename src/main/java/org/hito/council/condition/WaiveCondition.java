package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.council.round.ConditionStatus;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.core.annotation.Order;

/** A council's chair waives a condition attached to an approval, if the council's rule allows that without a vote. */
@Order(2)
@CommandRoute(
        name = "waive-condition",
        summary = "Waive a condition, if the rule leaves that to the chair",
        page = "/conditions/{id}/waive",
        operation = "condition_waive",
        optionalBody = true,
        may = "waive",
        notice = "council.condition.waived")
@Irreversible("confirm.waive-condition")
class WaiveCondition implements InputCommand<ConditionContext, ReasonRequest, None> {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;
    private final LapseCleanup lapseCleanup;
    private final CurrentUser currentUser;
    private final Clock clock;

    WaiveCondition(
            ConditionTable table,
            ConditionProcess process,
            ConditionAuditWriter auditLog,
            LapseCleanup lapseCleanup,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.process = process;
        this.auditLog = auditLog;
        this.lapseCleanup = lapseCleanup;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(ConditionContext context) {
        return context.standing().asChair(context.condition());
    }

    @Override
    public Permission precondition(ConditionContext context) {
        TrackedCondition condition = context.condition();
        return context.standing()
                .whilePending(condition)
                .unless(context.standing().bodyDecides(condition), () -> new NotAllowed("problem.body-waives"));
    }

    @Override
    public None execute(ConditionContext context, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        TrackedCondition condition = context.condition();
        Instant now = clock.instant();
        table.settle(condition.id(), ConditionStatus.WAIVED, currentUser.person(), grounds, now);
        auditLog.waived(condition, grounds, now);
        lapseCleanup.clear(condition);
        process.settled(condition.id());
        return None.NONE;
    }
}
