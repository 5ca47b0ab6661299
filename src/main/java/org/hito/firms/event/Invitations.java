package org.hito.firms.event;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.firms.need.Need;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestionType;
import org.hito.firms.question.FirmReply;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows invited firms the details of a firm event and records their replies. The latest reply counts, until the event is
 * over.
 */
@Component
public class Invitations implements FirmQuestionType {
    private static final String ALWAYS = "=true";

    private final FirmEventTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final FirmEventChanges changes;
    private final FirmEventDeadlines deadlines;
    private final FirmEventTexts eventTexts;
    private final FirmEventAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    Invitations(
            FirmEventTable table,
            GuestTable guests,
            MeetingTable meetings,
            FirmEventChanges changes,
            FirmEventDeadlines deadlines,
            FirmEventTexts eventTexts,
            FirmEventAuditWriter auditLog,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.guests = guests;
        this.meetings = meetings;
        this.changes = changes;
        this.deadlines = deadlines;
        this.eventTexts = eventTexts;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    /** Records a reply given by link or by phone. A call about a called-off event has no reply. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void recordReply(FirmQuestion question, AnswerInvitationForm form) {
        FirmEvent it = table.lock(firmEvent(question).id());
        GuestAnswer answer = form.coming();
        if (answer == null) {
            return;
        }
        reply(it, question.firm(), answer, form.who(), form.wish());
    }

    /** Stores a reply, whether the firm or the team entered it. */
    @Transactional(propagation = Propagation.MANDATORY)
    void reply(FirmEvent it, Need.Firm firm, GuestAnswer answer, @Nullable String who, @Nullable String wish) {
        guests.answer(it.id(), firm.id(), answer, who, wish, clock.instant());
        if (answer == GuestAnswer.NO) {
            // cancel the meetings of a firm that is not coming
            meetings.removeFirm(it.id(), firm.id());
        }
        auditLog.answered(it, firm, answer);
    }

    @Override
    public FirmQuestionKind kind() {
        return FirmQuestionKind.INVITATION;
    }

    @Override
    public String form() {
        return "answer-invitation";
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        Map<String, String> hidden = new HashMap<>(hidden(firmEvent(question)));
        hidden.put("reached", ALWAYS);
        return new FormPrefill(reply(question), Map.of(), hidden);
    }

    /** What a firm seeks or offers serves only to plan business meetings. */
    static Map<String, String> hidden(FirmEvent it) {
        return it.forBusiness() ? Map.of() : Map.of("wish", ALWAYS);
    }

    /**
     * Prefills the form of the team member who calls. The reply itself must be entered anew each time. For a called-off
     * event, all questions are hidden.
     */
    public FormPrefill prefillForCall(FirmQuestion question) {
        return readOnly(question)
                ? new FormPrefill(null, Map.of(), Map.of("coming", ALWAYS, "who", ALWAYS, "wish", ALWAYS))
                : new FormPrefill(reply(question).without("coming"), Map.of(), hidden(firmEvent(question)));
    }

    /** Returns the firm's previous reply, which it may change. */
    private ObjectNode reply(FirmQuestion question) {
        ObjectNode previousReply = json.createObjectNode();
        guest(question)
                .filter(it -> it.answer() != null)
                .ifPresent(it -> previousReply
                        .put("coming", String.valueOf(it.answer()))
                        .put("who", it.who())
                        .put("wish", it.wish()));
        return previousReply;
    }

    private Optional<Guest> guest(FirmQuestion question) {
        return guests.find(firmEvent(question).id(), question.firm().id());
    }

    @Override
    public String subject(FirmQuestion question) {
        return firmEvent(question).name();
    }

    @Override
    public Map<UUID, String> subjects(List<FirmQuestion> questions) {
        Map<UUID, String> names = table.names(questions.stream()
                .map(it -> Objects.requireNonNull(it.encounter()))
                .collect(Collectors.toSet()));
        return questions.stream()
                .collect(Collectors.toMap(FirmQuestion::id, it -> Objects.requireNonNull(names.get(it.encounter()))));
    }

    @Override
    public List<ContextLine> context(FirmQuestion question) {
        FirmEvent it = firmEvent(question);
        List<ContextLine> contextLines = new ArrayList<>();
        if (it.status() == FirmEventStatus.CALLED_OFF) {
            contextLines.add(context("encounter.called-off", Objects.requireNonNullElse(it.summary(), "")));
        } else if (guest(question).isEmpty()) {
            contextLines.add(context("encounter.taken-off", eventTexts.text("encounter.taken-off.text")));
        }
        changes.of(it.id()).stream()
                .filter(change ->
                        change.about() == About.ENCOUNTER && !change.at().isBefore(question.askedAt()))
                .findFirst()
                .ifPresent(change ->
                        contextLines.add(context("encounter.what-changed", eventTexts.describeChange(change))));
        contextLines.add(
                new ContextLine(eventTexts.text("EncounterKind." + it.kind()), it.name(), "/encounters/" + it.id()));
        contextLines.add(context("encounter.when", eventTexts.days(it) + " · " + it.place()));
        contextLines.add(context("encounter.purpose", it.purpose()));
        contextLines.add(context("encounter.agenda", it.agenda()));
        if (it.rules() != null) {
            contextLines.add(context("encounter.rules", it.rules()));
        }
        String met = meetings.of(it.id()).stream()
                .filter(meeting -> it.status() != FirmEventStatus.CALLED_OFF
                        && meeting.has(question.firm().id()))
                .map(meeting ->
                        eventTexts.text("encounter.turn", meeting.turn()) + ": " + partner(meeting, question.firm()))
                .collect(Collectors.joining("\n"));
        if (!met.isEmpty()) {
            contextLines.add(context("encounter.your-meetings", met));
        }
        guest(question)
                .filter(guest -> guest.answer() != null)
                .ifPresent(guest -> contextLines.add(context("encounter.your-answer", answer(guest))));
        return contextLines;
    }

    private ContextLine context(String title, String text) {
        return new ContextLine(eventTexts.text(title), text, null);
    }

    private String answer(Guest guest) {
        return Stream.of(
                        eventTexts.text("encounter.answer." + guest.answer()),
                        Objects.requireNonNullElse(guest.who(), ""),
                        Objects.requireNonNullElse(guest.wish(), ""))
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining(" · "));
    }

    private static String partner(Meeting meeting, Need.Firm firm) {
        return (meeting.one().id().equals(firm.id()) ? meeting.other() : meeting.one()).name();
    }

    /** A firm may still reply on the day itself. */
    @Override
    public Optional<Instant> until(FirmQuestion question) {
        return Optional.of(calendar.endOf(firmEvent(question).lastDay()));
    }

    /** Calls are due before the event begins. After that, invitations and changes of date are pointless. */
    @Override
    public Optional<Instant> callBy(FirmQuestion question) {
        return Optional.of(deadlines.before(firmEvent(question), question.askedAt()));
    }

    @Override
    public boolean readOnly(FirmQuestion question) {
        return !firmEvent(question).open() || guest(question).isEmpty();
    }

    @Override
    public void saveReply(FirmQuestion question, FirmReply reply) {
        recordReply(question, reply.as(AnswerInvitationForm.class));
    }

    private FirmEvent firmEvent(FirmQuestion question) {
        return table.find(Objects.requireNonNull(question.encounter())).orElseThrow(FirmEvents::notFound);
    }
}
