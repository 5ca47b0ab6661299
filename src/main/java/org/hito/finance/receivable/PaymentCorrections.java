package org.hito.finance.receivable;

import java.util.Map;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.command.Target;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.DirectorMoneyNotifier;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.Permission;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.correction.Correctable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Corrects and annuls payments. A correction annuls the payment and records the right one. */
@Component
class PaymentCorrections implements Correctable<PaymentCorrections.ChargePayment> {

    record ChargePayment(Charge charge, Payment payment) {}

    private final PaymentTable payments;
    private final ChargeReader charges;
    private final RecordPayment recordPayment;
    private final Annulments annulments;
    private final ClosedYearGuard closedYearGuard;
    private final ChargeAuditWriter auditLog;
    private final TeamAccess team;
    private final ObjectProvider<TaskForms> forms;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final DirectorMoneyNotifier director;

    PaymentCorrections(
            PaymentTable payments,
            ChargeReader charges,
            RecordPayment recordPayment,
            Annulments annulments,
            ClosedYearGuard closedYearGuard,
            ChargeAuditWriter auditLog,
            TeamAccess team,
            ObjectProvider<TaskForms> forms,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource messages,
            DirectorMoneyNotifier director) {
        this.payments = payments;
        this.charges = charges;
        this.recordPayment = recordPayment;
        this.annulments = annulments;
        this.closedYearGuard = closedYearGuard;
        this.auditLog = auditLog;
        this.team = team;
        this.forms = forms;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.director = director;
    }

    @Override
    public String type() {
        return Payment.TYPE;
    }

    @Override
    public ChargePayment find(UUID id) {
        Payment payment = payment(id);
        return new ChargePayment(charges.get(payment.delivery()), payment);
    }

    @Override
    public ChargePayment lock(UUID id) {
        Payment payment = payment(id);
        return new ChargePayment(charges.lock(Target.of(payment.delivery())), payment);
    }

    private Payment payment(UUID id) {
        return payments.find(id).orElseThrow(() -> new NotFound(ChargeReader.NOT_FOUND));
    }

    @Override
    public UUID initiative(ChargePayment it) {
        return it.charge().initiative();
    }

    @Override
    public String title(ChargePayment it) {
        Object[] arguments = {
            amounts.of(it.payment().amount(), it.charge().currency()),
            dateFormatter.day(it.payment().day()),
            it.charge().firm()
        };
        return messages.getMessage("charge.payment.title", arguments, LocaleContextHolder.getLocale());
    }

    @Override
    public String page(ChargePayment it) {
        return charges.page(it.charge());
    }

    @Override
    public Permission permission(ChargePayment it) {
        return team.memberPermission(initiative(it))
                .and(closedYearGuard.permission(initiative(it), it.payment().day()));
    }

    @Override
    public void annul(ChargePayment it, String grounds) {
        closedYearGuard.announce(initiative(it), grounds, it.payment().day());
        annul(it, grounds, null);
    }

    @Override
    public TaskForms.PreparedForm form(ChargePayment it) {
        Payment payment = it.payment();
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("day", payment.day().toString())
                .put("amount", NormalisedNumbers.number(payment.amount()));
        payment.evidence().forEach(data.putArray("evidence")::add);
        FormPrefill prefill = new FormPrefill(data, Map.of(), it.charge().currency());
        TaskForms.PreparedForm form = forms.getObject().blank("record-payment", prefill, payment.id());
        return form.withSchema(form.schema().without(ClosedYearGuard.GROUNDS));
    }

    @Override
    public UUID correct(ChargePayment it, FormInput input, String grounds) {
        Payment before = it.payment();
        RecordPaymentForm form =
                input.validate(RecordPaymentForm.class, answers -> recordPayment.wrong(it.charge(), answers));
        if (form.amount().compareTo(before.amount()) == 0
                && form.day().equals(before.day())
                && form.evidence().equals(before.evidence())) {
            throw StateConflict.harmless("problem.record-unchanged");
        }
        closedYearGuard.announce(initiative(it), grounds, before.day(), form.day());
        UUID id = UUID.randomUUID();
        annul(it, grounds, id);
        Charge without = charges.get(it.charge().id());
        if (form.amount().compareTo(without.left()) > 0) {
            throw new PaymentExceedsAmountDue(without);
        }
        recordPayment.add(without, id, form, input.evidence());
        return id;
    }

    private void annul(ChargePayment it, String grounds, @Nullable UUID replacedBy) {
        annulments.add(type(), it.payment().id(), grounds, replacedBy, auditLog.annulled(it.charge(), it.payment()));
        director.changed(initiative(it), replacedBy != null, title(it), page(it));
    }
}
