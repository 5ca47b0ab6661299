package org.hito.finance.receivable;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records a full or partial payment for a service, with its receipt. Payments never exceed the amount due. */
@Order(1)
@CommandRoute(
        name = "record-payment",
        summary = "Record a full or partial payment, with its receipt",
        page = "/charges/{id}/payments",
        operation = "charge_pay",
        may = "pay",
        notice = "charge.paid.noted")
@CommandForm(title = "charge.pay", lead = "charge.pay.lead", branching = true)
public class RecordPayment implements FormCommand<Charge, Charge> {

    private final TeamAccess access;
    private final ChargeReader charges;
    private final PaymentTable payments;
    private final ChargeAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;
    private final ClosedYearGuard closedYearGuard;

    RecordPayment(
            TeamAccess access,
            ChargeReader charges,
            PaymentTable payments,
            ChargeAuditWriter auditLog,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json,
            ClosedYearGuard closedYearGuard) {
        this.access = access;
        this.charges = charges;
        this.payments = payments;
        this.auditLog = auditLog;
        this.events = events;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
        this.closedYearGuard = closedYearGuard;
    }

    @Override
    public Permission permission(Charge charge) {
        return access.memberPermission(charge.initiative());
    }

    @Override
    public Permission precondition(Charge charge) {
        return ChargeReader.unpaid(charge);
    }

    @Override
    public FormPrefill prefill(Charge charge) {
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        if (!charge.settled()) {
            data.put("amount", charge.left());
        }
        return new FormPrefill(data, Map.of(), charge.currency());
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Charge charge) {
        return closedYearGuard.adjust(form, charge.initiative());
    }

    @Override
    public Charge execute(Charge charge, FormInput input) {
        RecordPaymentForm form = input.validate(RecordPaymentForm.class, answers -> wrong(charge, answers));
        if (form.amount().compareTo(charge.left()) > 0) {
            throw new PaymentExceedsAmountDue(charge);
        }
        closedYearGuard.announce(charge.initiative(), form.grounds(), form.day());
        return add(charge, UUID.randomUUID(), form, input.evidence());
    }

    /** Also stores the payment that corrects another. */
    Charge add(Charge charge, UUID paymentId, RecordPaymentForm form, Map<String, String> evidence) {
        UUID id = charge.id();
        Payment payment = new Payment(
                paymentId, id, form.day(), form.amount(), form.evidence(), currentUser.person(), clock.instant());
        payments.add(payment);
        auditLog.paid(charge, payment, evidence);
        Charge now = charges.get(id);
        if (now.settled()) {
            events.publishEvent(new ChargeSettled(id));
        }
        return now;
    }

    /** A firm may pay in advance, but a date more than a year before the delivery counts as a typing error. */
    List<FieldError> wrong(Charge charge, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notInFuture("day", calendar));
        errors.addAll(answers.notBefore("day", charge.day().minusYears(1)));
        return errors;
    }
}
