package org.hito.firms.service;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An amount due that is wrong gets the right one, or another last day. It never comes to less than the firm has paid. One that
 * was written off is expected again.
 */
@Component
public class CorrectCharge extends StartForms.About<Charge> {

    private static final String FORM = "correct-charge";

    private final RecordPayment payment;
    private final ChargeList charges;
    private final ChargeTable table;
    private final ChargeChangeTable changes;
    private final ServiceTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;
    private final JsonMapper json;

    CorrectCharge(
            StartForms forms,
            RecordPayment payment,
            ChargeList charges,
            ChargeTable table,
            ChargeChangeTable changes,
            ServiceTrail trail,
            CurrentActor currentActor,
            Clock clock,
            JsonMapper json) {
        super(forms);
        this.payment = payment;
        this.charges = charges;
        this.table = table;
        this.changes = changes;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param about what is due, by the id of its delivery */
    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        Charge charge = payment.recorded(about);
        ObjectNode data = json.createObjectNode()
                .put("amount", charge.amount())
                .put("payBy", charge.payBy().toString());
        return new FormPrefill(data, Map.of(), charge.currency());
    }

    /** Leave to correct it, for whoever records payments. */
    public Permission permission(Charge charge) {
        return payment.records(charge);
    }

    @Override
    @Transactional
    public Charge submitted(UUID id, ObjectNode sent) {
        Charge charge = table.locked(payment.recorded(id).id()).orElseThrow();
        CorrectChargeForm form = forms.accept(
                        handed(id), sent, null, CorrectChargeForm.class, answers -> wrong(charge, answers))
                .form();
        if (form.amount().compareTo(charge.amount()) == 0
                && form.payBy().equals(charge.payBy())
                && !charge.writtenOff()) {
            throw StateMoved.slip("problem.charge-as-it-was");
        }
        changes.add(new ChargeChange(
                UUID.randomUUID(),
                id,
                ChargeChange.Kind.CORRECTED,
                charge.amount(),
                charge.payBy(),
                null,
                form.grounds().strip(),
                currentActor.person(),
                clock.instant()));
        changes.correct(id, form.amount(), form.payBy());
        Charge now = charges.get(id);
        trail.corrected(charge, now, form.grounds().strip());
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
