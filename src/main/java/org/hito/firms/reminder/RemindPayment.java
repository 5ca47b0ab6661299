package org.hito.firms.reminder;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.need.Need;
import org.hito.firms.question.AskFirm;
import org.hito.firms.question.Asked;
import org.hito.firms.question.FirmAsk;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.firms.service.Charge;
import org.hito.firms.service.ChargeList;
import org.hito.firms.service.ChargeSettled;
import org.hito.firms.service.PromisePayment;
import org.hito.firms.service.RecordPayment;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** A firm is reminded of what it owes, by mail or by a call, and says when it pays. */
@Component
public class RemindPayment implements FirmAsk {

    private static final FormPrefill BY_ITSELF = new FormPrefill(null, Map.of(), Map.of("reached", "=true"));

    private final ChargeList charges;
    private final RecordPayment payment;
    private final PromisePayment promise;
    private final AskFirm ask;
    private final FirmQuestions questions;
    private final StartForms forms;
    private final CommunityCalendar calendar;
    private final Amounts amounts;
    private final Moments moments;
    private final MessageSource messages;

    RemindPayment(
            ChargeList charges,
            RecordPayment payment,
            PromisePayment promise,
            AskFirm ask,
            FirmQuestions questions,
            StartForms forms,
            CommunityCalendar calendar,
            Amounts amounts,
            Moments moments,
            MessageSource messages) {
        this.charges = charges;
        this.payment = payment;
        this.promise = promise;
        this.ask = ask;
        this.questions = questions;
        this.forms = forms;
        this.calendar = calendar;
        this.amounts = amounts;
        this.moments = moments;
        this.messages = messages;
    }

    /** Once, until the firm has answered. */
    @Transactional
    public FirmQuestion remind(UUID id) {
        Charge charge = charges.get(id);
        payment.permission(charge)
                .unless(charge.writtenOff(), () -> StateMoved.slip("problem.charge-written-off", charge.firm()))
                .require();
        questions.openOn(id).stream().findFirst().ifPresent(it -> {
            throw StateMoved.slip("problem.firm-reminded", charge.firm(), moments.day(it.askedAt()));
        });
        return ask(charge);
    }

    /** Without anybody's doing; a letter that was not answered is followed by this one. */
    @Transactional(propagation = Propagation.MANDATORY)
    void again(UUID id) {
        questions.droppedOn(id);
        ask(charges.asked(id));
    }

    private FirmQuestion ask(Charge charge) {
        return ask.on(
                charge.id(),
                charge.initiative(),
                new Need.Firm(charge.organisation(), charge.firm()),
                Asked.PAYMENT,
                Map.of(
                        "service",
                        charge.serviceName(),
                        "amount",
                        amounts.of(charge.left(), charge.currency()),
                        "until",
                        text(
                                charge.overdue() ? "reminder.was-until" : "reminder.is-until",
                                moments.day(charge.payBy()))));
    }

    /** Nobody has to be reminded any more. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(ChargeSettled event) {
        questions.droppedOn(event.charge());
    }

    @Override
    public Asked about() {
        return Asked.PAYMENT;
    }

    @Override
    public String form() {
        return "tell-payment";
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        return BY_ITSELF;
    }

    @Override
    public List<Told> told(FirmQuestion question) {
        Charge it = charge(question);
        return List.of(
                new Told(text("reminder.for"), it.serviceName() + ", " + moments.day(it.day()), "/charges/" + it.id()),
                new Told(
                        text("reminder.left"),
                        text("reminder.left.until", amounts.of(it.left(), it.currency()), moments.day(it.payBy())),
                        null));
    }

    @Override
    public String subject(FirmQuestion question) {
        return charge(question).serviceName();
    }

    @Override
    public Map<UUID, String> subjects(List<FirmQuestion> questions) {
        Map<UUID, String> services = charges.services(questions.stream()
                .map(it -> Objects.requireNonNull(it.subject()))
                .collect(Collectors.toSet()));
        return questions.stream()
                .collect(Collectors.toMap(FirmQuestion::id, it -> Objects.requireNonNull(services.get(it.subject()))));
    }

    /** While there is time to pay, the call is for that time. */
    @Override
    public Optional<Instant> callBy(FirmQuestion question) {
        return Optional.of(calendar.endOf(charge(question).payBy()));
    }

    @Override
    public boolean known(FirmQuestion question) {
        Charge it = charge(question);
        return it.settled() || it.writtenOff();
    }

    @Override
    public void take(FirmQuestion question, TaskForms.Handed handed, ObjectNode sent) {
        told(question, forms.accept(handed, sent, null, TellPaymentForm.class).form());
    }

    /** What the firm said, by itself or to whoever called. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void told(FirmQuestion question, TellPaymentForm form) {
        promise.keep(charge(question), Objects.requireNonNull(form.payOn()), form.words());
    }

    private Charge charge(FirmQuestion question) {
        return charges.asked(Objects.requireNonNull(question.subject()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
