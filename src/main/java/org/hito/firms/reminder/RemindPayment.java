package org.hito.firms.reminder;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.finance.receivable.Charge;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.ChargeSettled;
import org.hito.finance.receivable.PromisePayment;
import org.hito.firms.need.Need;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestionSender;
import org.hito.firms.question.FirmQuestionType;
import org.hito.firms.question.FirmQuestions;
import org.hito.firms.question.FirmReply;
import org.hito.firms.service.Services;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reminds a firm of what it owes, by mail or by a task to call it. The firm replies with the date on which it will
 * pay.
 */
@CommandRoute(
        name = "remind-payment",
        summary = "Remind a firm of a charge, by mail if a contact has consented and otherwise by a task to call",
        page = "/charges/{id}/reminders",
        operation = "reminder_remind",
        status = HttpStatus.CREATED)
@LocksInitiative(Services.INITIATIVE_OF_DELIVERY)
public class RemindPayment implements ButtonCommand<Charge, FirmQuestion>, SubjectLoader<Charge>, FirmQuestionType {

    private static final FormPrefill BY_ITSELF = new FormPrefill(null, Map.of(), Map.of("reached", "=true"));

    private final ChargeReader charges;
    private final PromisePayment promise;
    private final FirmQuestionSender questionSender;
    private final FirmQuestions questions;
    private final CommunityCalendar calendar;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final TeamAccess team;

    RemindPayment(
            ChargeReader charges,
            PromisePayment promise,
            FirmQuestionSender questionSender,
            FirmQuestions questions,
            CommunityCalendar calendar,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource messages,
            TeamAccess team) {
        this.charges = charges;
        this.promise = promise;
        this.questionSender = questionSender;
        this.questions = questions;
        this.calendar = calendar;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.team = team;
    }

    /** Does not lock the charge, because a reminder does not change it. */
    @Override
    public Charge find(Target target) {
        return charges.find(target);
    }

    @Override
    public String page(Charge charge) {
        return charges.page(charge);
    }

    @Override
    public Permission permission(Charge charge) {
        return team.permission(charge.initiative()).and(ChargeReader.expected(charge));
    }

    /** A second reminder is possible only after the firm has answered the first. */
    @Override
    public Permission precondition(Charge charge) {
        return Permission.granted()
                .unless(
                        questions.openOn(charge.id()).stream().findFirst(),
                        it -> StateConflict.harmless(
                                "problem.firm-reminded", charge.firm(), dateFormatter.day(it.askedAt())));
    }

    @Override
    public FirmQuestion execute(Charge charge) {
        return ask(charge);
    }

    @Override
    public Redirect redirect(Charge charge, FirmQuestion reminder, Redirect standard) {
        return standard.notice(reminder.byMail() ? "reminder.by-mail" : "reminder.by-call");
    }

    /** Sends an automatic reminder, which replaces an unanswered one. */
    @Transactional(propagation = Propagation.MANDATORY)
    void sendAutomatic(UUID id) {
        questions.cancelAboutSubject(id);
        ask(charges.findUnchecked(id));
    }

    private FirmQuestion ask(Charge charge) {
        return questionSender.askAboutSubject(
                charge.id(),
                charge.initiative(),
                new Need.Firm(charge.organisation(), charge.firm()),
                FirmQuestionKind.PAYMENT,
                Map.of(
                        "service",
                        charge.serviceName(),
                        "amount",
                        amounts.of(charge.left(), charge.currency()),
                        "until",
                        text(
                                charge.overdue() ? "reminder.was-until" : "reminder.is-until",
                                dateFormatter.day(charge.payBy()))));
    }

    /** Cancels the open reminders of a settled charge. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(ChargeSettled event) {
        questions.cancelAboutSubject(event.charge());
    }

    @Override
    public FirmQuestionKind kind() {
        return FirmQuestionKind.PAYMENT;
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
    public List<ContextLine> context(FirmQuestion question) {
        Charge it = charge(question);
        return List.of(
                new ContextLine(
                        text("reminder.for"),
                        it.serviceName() + ", " + dateFormatter.day(it.day()),
                        "/charges/" + it.id()),
                new ContextLine(
                        text("reminder.left"),
                        text(
                                "reminder.left.until",
                                amounts.of(it.left(), it.currency()),
                                dateFormatter.day(it.payBy())),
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
        // Hito 0.4.0 kept the reminders of an annulled delivery.
        return questions.stream()
                .filter(it -> services.containsKey(it.subject()))
                .collect(Collectors.toMap(FirmQuestion::id, it -> Objects.requireNonNull(services.get(it.subject()))));
    }

    /** While the charge is not yet overdue, the call must be made by its due date. */
    @Override
    public Optional<Instant> callBy(FirmQuestion question) {
        return Optional.of(calendar.endOf(charge(question).payBy()));
    }

    @Override
    public boolean alreadyAnswered(FirmQuestion question) {
        Charge it = charge(question);
        return it.settled() || it.writtenOff();
    }

    @Override
    public void saveReply(FirmQuestion question, FirmReply reply) {
        context(question, reply.as(TellPaymentForm.class));
    }

    /** Records the payment date that the firm promised, by link or by phone. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void context(FirmQuestion question, TellPaymentForm form) {
        promise.save(charge(question), Objects.requireNonNull(form.payOn()), form.words());
    }

    private Charge charge(FirmQuestion question) {
        return charges.findUnchecked(Objects.requireNonNull(question.subject()));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
