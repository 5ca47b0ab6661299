package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.firms.event.NoteGuestForm.Said;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.form.FormOption;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PageOf;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;

/**
 * Records a reply that a firm gave directly to the team, or removes a firm that was invited by mistake. Returns the
 * whole guest list.
 */
@CommandRoute(
        name = "note-guest",
        summary = "Record a firm's reply to its invitation, or remove the firm; returns the whole guest list",
        page = "/encounters/{id}/answers",
        operation = "encounterChange_noteGuest",
        notice = "encounter.note-guest.done")
@CommandForm(title = "encounter.note-guest", branching = true)
public class NoteGuest implements FormCommand<Encounter, PageOf<Guest>> {
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final FirmQuestions questions;
    private final TellGuests tell;
    private final ChangeEncounter change;
    private final EncounterTrail trail;
    private final CommunityCalendar calendar;
    private final Invitations invitations;

    NoteGuest(
            GuestTable guests,
            MeetingTable meetings,
            FirmQuestions questions,
            TellGuests tell,
            ChangeEncounter change,
            EncounterTrail trail,
            CommunityCalendar calendar,
            Invitations invitations) {
        this.guests = guests;
        this.meetings = meetings;
        this.questions = questions;
        this.tell = tell;
        this.change = change;
        this.trail = trail;
        this.calendar = calendar;
        this.invitations = invitations;
    }

    @Override
    public FormPrefill prefill(Encounter it) {
        return new FormPrefill(null, Map.of("firms", awaited(it)));
    }

    /** Permitted until the last day. After that, only attendance is recorded. */
    @Override
    public Permission permission(Encounter it) {
        return change.permission(it)
                .unless(calendar.past(it.lastDay()), () -> new StateMoved("problem.encounter-day-past"))
                .unless(awaited(it).isEmpty(), () -> new StateMoved("problem.nobody-awaited"));
    }

    private List<FormOption> awaited(Encounter it) {
        return guests.of(it.id()).stream()
                .filter(guest -> guest.came() == null)
                .map(guest -> new FormOption(
                        guest.firm().id().toString(), guest.firm().name()))
                .toList();
    }

    @Override
    public PageOf<Guest> execute(Encounter it, FormInput input) {
        UUID id = it.id();
        NoteGuestForm form = input.validate(NoteGuestForm.class);
        Guest guest = guests.find(id, form.firm()).orElseThrow();
        List<FirmQuestion> open = questions.dropped(id, form.firm());
        if (form.said() == Said.TAKEN_OFF) {
            String grounds = Objects.requireNonNull(form.grounds());
            guests.remove(id, form.firm());
            meetings.without(id, form.firm());
            tell.takenOff(it, guest, open, grounds);
            trail.takenOff(it, guest.firm(), grounds);
        } else {
            invitations.said(
                    it,
                    guest.firm(),
                    form.said() == Said.COMES ? GuestAnswer.YES : GuestAnswer.NO,
                    form.who(),
                    form.wish());
        }
        return new PageOf<>(guests.of(id), null);
    }
}
