package org.hito.finance.receivable;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.finance.FinanceAuditEvents;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects the amount or the due date of a firm's charge for a service. The amount cannot be less than the firm has
 * paid. A correction also reverses a write-off.
 */
@Order(2)
@CommandRoute(
        name = "correct-charge",
        summary = "Correct the amount or the due date of a charge, with reasons",
        page = "/charges/{id}/correction",
        operation = "charge_correct",
        may = "correct",
        notice = "charge.corrected")
@CommandForm(title = "charge.correct")
class CorrectCharge implements FormCommand<Charge, Charge>, Edit<Charge> {

    private final ChargeReader charges;
    private final ChargeChangeTable changes;
    private final ChargeAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final JsonMapper json;
    private final TeamAccess team;
    private final ChargedServices services;

    CorrectCharge(
            ChargeReader charges,
            ChargeChangeTable changes,
            ChargeAuditWriter auditLog,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock,
            JsonMapper json,
            TeamAccess team,
            ChargedServices services) {
        this.charges = charges;
        this.changes = changes;
        this.auditLog = auditLog;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
        this.json = json;
        this.team = team;
        this.services = services;
    }

    @Override
    public Permission permission(Charge charge) {
        return team.permission(charge.initiative());
    }

    @Override
    public ChangeLog changes(Charge charge) {
        return ChangeLog.ofInitiative(charge.initiative(), FinanceAuditEvents.CHARGE_CORRECTED)
                .about(charge.id());
    }

    @Override
    public FormPrefill prefill(Charge charge) {
        ObjectNode data = json.createObjectNode()
                .put("amount", charge.amount())
                .put("payBy", charge.payBy().toString());
        return new FormPrefill(data, Map.of(), charge.currency());
    }

    @Override
    public Charge execute(Charge charge, FormInput input) {
        CorrectChargeForm form = input.validate(CorrectChargeForm.class, answers -> wrong(charge, answers));
        UUID id = charge.id();
        if (form.amount().compareTo(charge.amount()) == 0
                && form.payBy().equals(charge.payBy())
                && !charge.writtenOff()) {
            throw StateConflict.harmless("problem.charge-as-it-was");
        }
        changes.add(new ChargeChange(
                UUID.randomUUID(),
                id,
                ChargeChange.Kind.CORRECTED,
                charge.amount(),
                charge.payBy(),
                null,
                form.grounds().strip(),
                currentUser.person(),
                clock.instant()));
        services.correct(id, form.amount(), form.payBy());
        Charge now = charges.get(id);
        auditLog.corrected(charge, now, form.grounds().strip());
        if (now.settled()) {
            events.publishEvent(new ChargeSettled(id));
        }
        return now;
    }

    private static List<FieldError> wrong(Charge charge, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notBefore("payBy", charge.day()));
        var amount = answers.data().path("amount");
        if (amount.isNumber() && amount.decimalValue().compareTo(charge.paid()) < 0) {
            errors.add(new FieldError(
                    "amount", "min", Map.of("kind", "paid", "limit", charge.paid(), "currency", charge.currency())));
        }
        return errors;
    }
}
