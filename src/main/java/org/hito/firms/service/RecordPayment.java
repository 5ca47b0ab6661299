package org.hito.firms.service;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The form with which the team records that a firm paid a service, in part or whole, with the receipt. Never more than is due,
 * also where two record at once.
 */
@Component
public class RecordPayment extends StartForms.About<Charge> {

    private static final String FORM = "record-payment";

    private final TeamAccess access;
    private final ChargeList charges;
    private final ChargeTable table;
    private final PaymentTable payments;
    private final ServiceTrail trail;
    private final ApplicationEventPublisher events;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final JsonMapper json;

    RecordPayment(
            StartForms forms,
            TeamAccess access,
            ChargeList charges,
            ChargeTable table,
            PaymentTable payments,
            ServiceTrail trail,
            ApplicationEventPublisher events,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock,
            JsonMapper json) {
        super(forms);
        this.access = access;
        this.charges = charges;
        this.table = table;
        this.payments = payments;
        this.trail = trail;
        this.events = events;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param about what is to be paid, by the id of its delivery */
    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        Charge charge = recorded(about);
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        if (!charge.settled()) {
            data.put("amount", charge.left());
        }
        return new FormPrefill(data, Map.of(), charge.currency());
    }

    @Override
    public Permission permission(@Nullable UUID about) {
        return permission(recorded(about));
    }

    public Permission permission(Charge charge) {
        return records(charge).unless(charge.settled(), () -> StateMoved.slip("problem.charge-paid", charge.firm()));
    }

    /** The form for somebody who is about to fill it in. */
    public TaskForms.Handed offered(UUID charge) {
        return forms.offered(FORM, charge);
    }

    @Override
    @Transactional
    public Charge submitted(UUID id, ObjectNode sent) {
        Charge seen = recorded(id);
        var filled = forms.accept(
                handed(id), sent, seen.initiative(), RecordPaymentForm.class, answers -> wrong(seen, answers));
        RecordPaymentForm form = filled.form();
        Charge charge = table.locked(id).orElseThrow();
        permission(charge).require();
        if (form.amount().compareTo(charge.left()) > 0) {
            throw new BeyondDue(charge);
        }
        Payment payment = new Payment(
                UUID.randomUUID(),
                id,
                form.day(),
                form.amount(),
                form.evidence(),
                currentActor.person(),
                clock.instant());
        payments.add(payment);
        trail.paid(charge, payment, filled.evidence());
        Charge now = charges.get(id);
        if (now.settled()) {
            events.publishEvent(new ChargeSettled(id));
        }
        return now;
    }

    /** A firm may pay ahead; what lies more than a year before the delivery is a slip of the pen. */
    private List<FieldError> wrong(Charge charge, Answers answers) {
        List<FieldError> errors = new ArrayList<>(answers.notAhead("day", calendar));
        errors.addAll(answers.notBefore("day", charge.day().minusYears(1)));
        return errors;
    }

    /** Leave for whoever records what becomes of it. */
    Permission records(Charge charge) {
        return access.permission(charge.initiative());
    }

    /** Whoever may not record it is told so before anything that was sent is looked at. */
    Charge recorded(@Nullable UUID id) {
        if (id == null) {
            throw new NotFound(ChargeList.NOT_FOUND);
        }
        Charge charge = charges.get(id);
        records(charge).require();
        return charge;
    }
}
