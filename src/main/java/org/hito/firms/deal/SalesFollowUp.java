package org.hito.firms.deal;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.FollowUpSchedule;
import org.hito.firms.event.Guest;
import org.hito.firms.event.GuestStatus;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestionSender;
import org.hito.firms.question.FirmQuestionType;
import org.hito.firms.question.FirmReply;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Asks firms, some time after a firm event, what they have sold as a result, and stores their answers. */
@Component
public class SalesFollowUp implements FirmQuestionType {

    private static final FormPrefill BY_ITSELF = new FormPrefill(null, Map.of(), Map.of("reached", "=true"));

    private final DealTable table;
    private final FirmEvents firmEvents;
    private final FollowUpSchedule followUpSchedule;
    private final FirmQuestionSender questionSender;
    private final DealAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final Clock clock;

    SalesFollowUp(
            DealTable table,
            FirmEvents firmEvents,
            FollowUpSchedule followUpSchedule,
            FirmQuestionSender questionSender,
            DealAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource messages,
            Clock clock) {
        this.table = table;
        this.firmEvents = firmEvents;
        this.followUpSchedule = followUpSchedule;
        this.questionSender = questionSender;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.clock = clock;
    }

    /**
     * Asks the firms that attended. If there was no check-in, asks those that accepted or are known to have met someone.
     * Postponed while the initiative is on hold.
     *
     * @return whether they will be asked again
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean askAll(UUID firmEventId) {
        FirmEvent it = firmEvents.known(firmEventId);
        if (followUpSchedule.onHold(it)) {
            return true;
        }
        Set<UUID> met = table.contacts(firmEventId).stream()
                .map(contact -> contact.firm().id())
                .collect(Collectors.toSet());
        table.of(firmEventId).forEach(deal -> met.add(deal.seller().id()));
        Map<String, String> messageArguments =
                Map.of("name", it.name(), "when", it.firstDay().toString());
        List<Guest> guests = firmEvents.guests(firmEventId);
        GuestStatus attendingStatus = guests.stream().anyMatch(Guest::wasThere) ? GuestStatus.CAME : GuestStatus.COMING;
        guests.stream()
                .filter(guest -> guest.standing() == attendingStatus
                        || met.contains(guest.firm().id()))
                .forEach(guest -> questionSender.askAboutEvent(
                        firmEventId, it.initiative(), guest.firm(), FirmQuestionKind.SALES, "SALES", messageArguments));
        return followUpSchedule.countFollowUp(it);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void context(FirmQuestion question, TellSalesForm form) {
        Instant now = clock.instant();
        table.opinion(question.id(), Objects.requireNonNull(form.content()), now);
        if (Objects.requireNonNull(form.sold()).signum() > 0) {
            FirmEvent firmEvent = encounter(question);
            Deal made = new Deal(
                    UUID.randomUUID(),
                    firmEvent.initiative(),
                    DealChannel.EVENT,
                    firmEvent.id(),
                    firmEvent.name(),
                    question.firm(),
                    null,
                    null,
                    form.sold(),
                    Objects.requireNonNull(form.currency()),
                    calendar.today(),
                    true,
                    now);
            table.add(made, question.id(), currentUser.get().person());
            auditLog.sold(firmEvent, made);
        }
    }

    @Override
    public FirmQuestionKind kind() {
        return FirmQuestionKind.SALES;
    }

    @Override
    public String form() {
        return "tell-sales";
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        return BY_ITSELF;
    }

    @Override
    public String subject(FirmQuestion question) {
        return encounter(question).name();
    }

    @Override
    public Map<UUID, String> subjects(List<FirmQuestion> questions) {
        Map<UUID, String> names = firmEvents.names(questions.stream()
                .map(it -> Objects.requireNonNull(it.encounter()))
                .collect(Collectors.toSet()));
        return questions.stream()
                .collect(Collectors.toMap(FirmQuestion::id, it -> Objects.requireNonNull(names.get(it.encounter()))));
    }

    /** Shows the event and the sales already recorded, so that the firm does not report them twice. */
    @Override
    public List<ContextLine> context(FirmQuestion question) {
        FirmEvent it = encounter(question);
        LocalDate day = it.firstDay();
        ContextLine met = new ContextLine(
                text("EncounterKind." + it.kind()),
                it.name() + ", " + dateFormatter.day(day) + ", " + it.place(),
                "/encounters/" + it.id());
        String known = table.of(it.id()).stream()
                .filter(deal -> deal.seller().id().equals(question.firm().id()))
                .map(this::line)
                .collect(Collectors.joining("\n"));
        return known.isEmpty()
                ? List.of(met)
                : List.of(met, new ContextLine(text("encounter.sold.known"), known, null));
    }

    private String line(Deal it) {
        String buyer = it.buyer() == null ? "" : " · " + it.buyer().name();
        return dateFormatter.day(it.day()) + ": " + amounts.of(it.amount(), it.currency()) + buyer;
    }

    @Override
    public void saveReply(FirmQuestion question, FirmReply reply) {
        context(question, reply.as(TellSalesForm.class));
    }

    private FirmEvent encounter(FirmQuestion question) {
        return firmEvents.known(Objects.requireNonNull(question.encounter()));
    }

    private String text(String key) {
        return messages.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
