package org.hito.finance.receivable;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Writes off what a firm still owes for a service, with a reason. The firm can still pay it. */
@Order(3)
@CommandRoute(
        name = "write-off-charge",
        summary = "Write off the unpaid balance of a charge, with reasons",
        page = "/charges/{id}/write-off",
        operation = "charge_writeOff",
        may = "write-off",
        notice = "charge.written-off")
@CommandForm(title = "charge.write-off")
@Irreversible("confirm.write-off")
class WriteOffCharge implements FormCommand<Charge, None> {

    private final ChargeChangeTable changes;
    private final ChargeAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final TeamAccess team;
    private final ChargedServices services;
    private final MessageSource messages;
    private final Amounts amounts;

    WriteOffCharge(
            ChargeChangeTable changes,
            ChargeAuditWriter auditLog,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock,
            TeamAccess team,
            ChargedServices services,
            MessageSource messages,
            Amounts amounts) {
        this.changes = changes;
        this.auditLog = auditLog;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
        this.team = team;
        this.services = services;
        this.messages = messages;
        this.amounts = amounts;
    }

    @Override
    public Permission permission(Charge charge) {
        return team.permission(charge.initiative());
    }

    @Override
    public Permission precondition(Charge charge) {
        return ChargeReader.expected(charge);
    }

    @Override
    public None execute(Charge charge, FormInput input) {
        writeOff(charge, input.validate(WriteOffChargeForm.class).grounds().strip());
        return None.NONE;
    }

    /** Also called when an initiative ends. */
    @Transactional(propagation = Propagation.MANDATORY)
    void writeOff(Charge charge, String grounds) {
        changes.add(new ChargeChange(
                UUID.randomUUID(),
                charge.id(),
                ChargeChange.Kind.WRITTEN_OFF,
                charge.amount(),
                charge.payBy(),
                null,
                grounds,
                currentUser.person(),
                clock.instant()));
        services.writeOff(charge.id());
        auditLog.writtenOff(charge, grounds);
        events.publishEvent(new ChargeSettled(charge.id()));
    }

    @Override
    public List<String> consequences(Charge charge, Target target) {
        Object[] values = {amounts.of(charge.left(), charge.currency()), charge.firm(), charge.serviceName()};
        return List.of(messages.getMessage("confirm.write-off.amount", values, LocaleContextHolder.getLocale()));
    }
}
