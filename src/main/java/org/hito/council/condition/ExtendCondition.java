package org.hito.council.condition;

import java.time.LocalDate;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonAndDateRequest;
import org.hito.form.FieldError;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.core.annotation.Order;

/**
 * A council's chair extends the due date of a condition attached to an approval. A second extension needs a vote if the
 * council's rule says so.
 */
@Order(1)
@CommandRoute(
        name = "extend-condition",
        summary = "Extend the due date of a condition",
        page = "/conditions/{id}/extend",
        operation = "condition_extend",
        optionalBody = true,
        may = "extend",
        notice = "council.condition.extended")
public class ExtendCondition implements InputCommand<ConditionContext, ReasonAndDateRequest, None> {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;

    ExtendCondition(ConditionTable table, ConditionProcess process, ConditionAuditWriter auditLog) {
        this.table = table;
        this.process = process;
        this.auditLog = auditLog;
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
                .unless(condition.lapsed() != null, () -> new StateConflict("problem.condition-is.LAPSED"))
                .unless(
                        condition.extensions() > 0 && context.standing().bodyDecides(condition),
                        () -> new NotAllowed("problem.body-extends"));
    }

    @Override
    public None execute(ConditionContext context, ReasonAndDateRequest input, InputCheck check) {
        TrackedCondition condition = context.condition();
        LocalDate until = check.day("until", input.until());
        String grounds = check.grounds(input.grounds());
        check.validate();
        // The due date is compared only if the condition can be extended at all.
        if (!until.isAfter(condition.due())) {
            check.add(FieldError.notBefore("until", condition.due().plusDays(1)));
            check.validate();
        }
        table.extended(condition.id(), grounds, until);
        table.extendedByChair(condition.id());
        auditLog.extended(condition, grounds, until);
        process.dueMoved(condition.id(), until);
        return None.NONE;
    }
}
