package org.hito.firms.event;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.firms.event.EncounterChange.About;
import org.hito.firms.need.Need;
import org.hito.firms.question.Asked;
import org.hito.firms.question.FirmAsk;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmReply;
import org.hito.platform.CommunityCalendar;
import org.hito.workflow.task.FormPrefill;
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
public class Invitations implements FirmAsk {
    private static final String ALWAYS = "=true";

    private final EncounterTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final EncounterChanges changes;
    private final EncounterDeadlines deadlines;
    private final EncounterWords words;
    private final EncounterTrail trail;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    Invitations(
            EncounterTable table,
            GuestTable guests,
            MeetingTable meetings,
            EncounterChanges changes,
            EncounterDeadlines deadlines,
            EncounterWords words,
            EncounterTrail trail,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.table = table;
        this.guests = guests;
        this.meetings = meetings;
        this.changes = changes;
        this.deadlines = deadlines;
        this.words = words;
        this.trail = trail;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    /** Records a reply given by link or by phone. A call about a called-off event has no reply. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void answered(FirmQuestion question, AnswerInvitationForm form) {
        Encounter it = table.lock(encounter(question).id());
        GuestAnswer answer = form.coming();
        if (answer == null) {
            return;
        }
        said(it, question.firm(), answer, form.who(), form.wish());
    }

    /** Stores a reply, whether the firm or the team entered it. */
    @Transactional(propagation = Propagation.MANDATORY)
    void said(Encounter it, Need.Firm firm, GuestAnswer answer, @Nullable String who, @Nullable String wish) {
        guests.answer(it.id(), firm.id(), answer, who, wish, clock.instant());
        if (answer == GuestAnswer.NO) {
            // cancel the meetings of a firm that is not coming
            meetings.without(it.id(), firm.id());
        }
        trail.answered(it, firm, answer);
    }

    @Override
    public Asked about() {
        return Asked.INVITATION;
    }

    @Override
    public String form() {
        return "answer-invitation";
    }

    @Override
    public FormPrefill prefill(FirmQuestion question) {
        return new FormPrefill(said(question), Map.of(), Map.of("reached", ALWAYS));
    }

    /**
     * Prefills the form of the team member who calls. The reply itself must be entered anew each time. For a called-off
     * event, all questions are hidden.
     */
    public FormPrefill toCall(FirmQuestion question) {
        return over(question)
                ? new FormPrefill(null, Map.of(), Map.of("coming", ALWAYS, "who", ALWAYS, "wish", ALWAYS))
                : FormPrefill.of(said(question).without("coming"));
    }

    /** Returns the firm's previous reply, which it may change. */
    private ObjectNode said(FirmQuestion question) {
        ObjectNode said = json.createObjectNode();
        guest(question).filter(it -> it.answer() != null).ifPresent(it -> said.put(
                        "coming", String.valueOf(it.answer()))
                .put("who", it.who())
                .put("wish", it.wish()));
        return said;
    }

    private Optional<Guest> guest(FirmQuestion question) {
        return guests.find(encounter(question).id(), question.firm().id());
    }

    @Override
    public String subject(FirmQuestion question) {
        return encounter(question).name();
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
    public List<Told> told(FirmQuestion question) {
        Encounter it = encounter(question);
        List<Told> told = new ArrayList<>();
        if (it.status() == EncounterStatus.CALLED_OFF) {
            told.add(told("encounter.called-off", Objects.requireNonNullElse(it.summary(), "")));
        } else if (guest(question).isEmpty()) {
            told.add(told("encounter.taken-off", words.text("encounter.taken-off.text")));
        }
        changes.of(it.id()).stream()
                .filter(change ->
                        change.about() == About.ENCOUNTER && !change.at().isBefore(question.askedAt()))
                .findFirst()
                .ifPresent(change -> told.add(told("encounter.what-changed", words.changed(change))));
        told.add(new Told(words.text("EncounterKind." + it.kind()), it.name(), "/encounters/" + it.id()));
        told.add(told("encounter.when", words.days(it) + " · " + it.place()));
        told.add(told("encounter.purpose", it.purpose()));
        told.add(told("encounter.agenda", it.agenda()));
        if (it.rules() != null) {
            told.add(told("encounter.rules", it.rules()));
        }
        String met = meetings.of(it.id()).stream()
                .filter(meeting -> it.status() != EncounterStatus.CALLED_OFF
                        && meeting.has(question.firm().id()))
                .map(meeting -> words.text("encounter.turn", meeting.turn()) + ": " + partner(meeting, question.firm()))
                .collect(Collectors.joining("\n"));
        if (!met.isEmpty()) {
            told.add(told("encounter.your-meetings", met));
        }
        guest(question)
                .filter(guest -> guest.answer() != null)
                .ifPresent(guest -> told.add(told("encounter.your-answer", answer(guest))));
        return told;
    }

    private Told told(String title, String text) {
        return new Told(words.text(title), text, null);
    }

    private String answer(Guest guest) {
        return Stream.of(
                        words.text("encounter.answer." + guest.answer()),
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
        return Optional.of(calendar.endOf(encounter(question).lastDay()));
    }

    /** Calls are due before the event begins. After that, invitations and changes of date are pointless. */
    @Override
    public Optional<Instant> callBy(FirmQuestion question) {
        return Optional.of(deadlines.before(encounter(question), question.askedAt()));
    }

    @Override
    public boolean over(FirmQuestion question) {
        return !encounter(question).open() || guest(question).isEmpty();
    }

    @Override
    public void take(FirmQuestion question, FirmReply reply) {
        answered(question, reply.as(AnswerInvitationForm.class));
    }

    private Encounter encounter(FirmQuestion question) {
        return table.find(Objects.requireNonNull(question.encounter())).orElseThrow(Encounters::unknown);
    }
}
