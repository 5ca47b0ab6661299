package org.hito.firms.event;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestionKind;
import org.hito.firms.question.FirmQuestionSender;
import org.hito.firms.question.FirmQuestions;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Notifies firms, by mail or by a call, of an invitation to a firm event, of changes to it and of its cancellation. */
@Component
public class GuestNotifier {
    private final FirmEventTable table;
    private final GuestTable guests;
    private final FirmQuestionSender questionSender;
    private final FirmQuestions questions;
    private final CommunityCalendar calendar;

    GuestNotifier(
            FirmEventTable table,
            GuestTable guests,
            FirmQuestionSender questionSender,
            FirmQuestions questions,
            CommunityCalendar calendar) {
        this.table = table;
        this.guests = guests;
        this.questionSender = questionSender;
        this.questions = questions;
        this.calendar = calendar;
    }

    /** Invites the whole guest list. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void invite(UUID firmEventId) {
        invite(table.lock(firmEventId), guests.of(firmEventId));
    }

    /** Sends nothing if the event is over. */
    @Transactional(propagation = Propagation.MANDATORY)
    void invite(FirmEvent it, Collection<Guest> firms) {
        if (!calendar.past(it.lastDay())) {
            firms.forEach(guest -> send(it, guest, "INVITATION", ""));
        }
    }

    /**
     * Notifies the firms that accepted or have an unanswered mail, and lets them reply again. Firms that are still to be
     * called get the full invitation.
     *
     * @param wasOver whether its earlier dates had passed, which ended the calls
     */
    @Transactional(propagation = Propagation.MANDATORY)
    void changed(FirmEvent it, String why, boolean wasOver) {
        Map<UUID, FirmQuestion> open = dropOpenQuestions(it);
        for (Guest guest : coming(it)) {
            FirmQuestion before = open.get(guest.firm().id());
            if (knowsOfInvitation(guest, before)) {
                send(it, guest, "INVITATION_CHANGED", why);
            } else if (before != null || wasOver && !guest.wasThere()) {
                send(it, guest, "INVITATION", "");
            }
        }
    }

    /** Closes the open invitations, and notifies the firms that might still come. */
    @Transactional(propagation = Propagation.MANDATORY)
    void calledOff(FirmEvent it, String why) {
        Map<UUID, FirmQuestion> open = dropOpenQuestions(it);
        for (Guest guest : coming(it)) {
            if (knowsOfInvitation(guest, open.get(guest.firm().id()))) {
                FirmQuestion message = send(it, guest, "INVITATION_CALLED_OFF", why);
                if (message.byMail()) {
                    questions.close(message.id());
                }
            }
        }
    }

    /** Notifies a removed firm, if it already knew of its invitation. */
    @Transactional(propagation = Propagation.MANDATORY)
    void removed(FirmEvent it, Guest guest, List<FirmQuestion> open, String why) {
        if (knowsOfInvitation(guest, open.stream().findFirst().orElse(null))) {
            FirmQuestion message = send(it, guest, "INVITATION_TAKEN_BACK", why);
            if (message.byMail()) {
                questions.close(message.id());
            }
        }
    }

    /** Whether a firm that has accepted, or was invited by mail, may still come. */
    boolean expectsGuests(FirmEvent it) {
        List<FirmQuestion> open = questions.openAbout(it.id());
        return it.open()
                && (coming(it).stream().anyMatch(guest -> guest.answer() == GuestAnswer.YES)
                        || !calendar.past(it.lastDay()) && open.stream().anyMatch(FirmQuestion::byMail));
    }

    /** Returns the firms that may still come; none once the event is over. */
    private List<Guest> coming(FirmEvent it) {
        return calendar.past(it.lastDay())
                ? List.of()
                : guests.of(it.id()).stream()
                        .filter(guest -> guest.answer() != GuestAnswer.NO)
                        .toList();
    }

    private static boolean knowsOfInvitation(Guest guest, @Nullable FirmQuestion open) {
        return guest.answer() == GuestAnswer.YES || open != null && open.byMail();
    }

    /** Withdraws the unanswered invitations and returns them by firm. The next notification replaces them. */
    private Map<UUID, FirmQuestion> dropOpenQuestions(FirmEvent it) {
        List<FirmQuestion> open = questions.cancelAboutEvent(it.id());
        return open.stream()
                .collect(Collectors.toMap(one -> one.firm().id(), Function.identity(), (one, other) -> other));
    }

    /** Returns ISO dates, which the mail formats in its own language. */
    private static String when(FirmEvent it) {
        return it.firstDay().equals(it.lastDay()) ? it.firstDay().toString() : it.firstDay() + "/" + it.lastDay();
    }

    private FirmQuestion send(FirmEvent it, Guest guest, String letter, String why) {
        Map<String, String> message = new HashMap<>(Map.of(
                "name", it.name(),
                "when", when(it),
                "place", it.place(),
                "purpose", FirmEventTexts.sentence(it.purpose())));
        if (!why.isEmpty()) {
            message.put("why", FirmEventTexts.sentence(why));
        }
        return questionSender.askAboutEvent(
                it.id(), it.initiative(), guest.firm(), FirmQuestionKind.INVITATION, letter, message);
    }
}
