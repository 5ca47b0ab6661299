package org.hito.firms.service;

import java.time.Clock;
import java.util.UUID;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The rest of an amount due that nobody expects any more is written off, with the reason. A firm that pays all the same may. */
@Component
public class WriteOffCharge extends StartForms.About<Charge> {

    private static final String FORM = "write-off-charge";

    private final RecordPayment payment;
    private final ChargeList charges;
    private final ChargeTable table;
    private final ChargeChangeTable changes;
    private final ServiceTrail trail;
    private final ApplicationEventPublisher events;
    private final CurrentActor currentActor;
    private final Clock clock;

    WriteOffCharge(
            StartForms forms,
            RecordPayment payment,
            ChargeList charges,
            ChargeTable table,
            ChargeChangeTable changes,
            ServiceTrail trail,
            ApplicationEventPublisher events,
            CurrentActor currentActor,
            Clock clock) {
        super(forms);
        this.payment = payment;
        this.charges = charges;
        this.table = table;
        this.changes = changes;
        this.trail = trail;
        this.events = events;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param about what is due, by the id of its delivery */
    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        payment.recorded(about);
        return FormPrefill.NONE;
    }

    @Override
    public Permission permission(@Nullable UUID about) {
        return permission(payment.recorded(about));
    }

    public Permission permission(Charge charge) {
        return payment.permission(charge)
                .unless(charge.writtenOff(), () -> StateMoved.slip("problem.charge-written-off", charge.firm()));
    }

    /** The form for somebody who is about to fill it in. */
    public TaskForms.Handed offered(UUID charge) {
        return forms.offered(FORM, charge);
    }

    @Override
    @Transactional
    public Charge submitted(UUID id, ObjectNode sent) {
        WriteOffChargeForm form =
                forms.accept(handed(id), sent, null, WriteOffChargeForm.class).form();
        Charge charge = table.locked(id).orElseThrow();
        permission(charge).require();
        writeOff(charge, form.grounds().strip());
        return charges.get(id);
    }

    /** Nobody asks for it any more. */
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
                currentActor.person(),
                clock.instant()));
        changes.writeOff(charge.id());
        trail.writtenOff(charge, grounds);
        events.publishEvent(new ChargeSettled(charge.id()));
    }
}
