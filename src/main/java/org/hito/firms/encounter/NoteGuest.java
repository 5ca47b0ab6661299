package org.hito.firms.encounter;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.encounter.NoteGuestForm.Said;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.form.FormOption;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The team notes what a firm told it otherwise than by the link of its mail, or takes off the list whoever was invited by mistake. */
@Component
public class NoteGuest extends EncounterAct<List<Guest>> {
    private final EncounterTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final FirmQuestions questions;
    private final TellGuests tell;
    private final ChangeEncounter change;
    private final EncounterTrail trail;
    private final CommunityCalendar calendar;
    private final Invitations invitations;

    NoteGuest(
            StartForms forms,
            EncounterTable table,
            Encounters encounters,
            GuestTable guests,
            MeetingTable meetings,
            FirmQuestions questions,
            TellGuests tell,
            ChangeEncounter change,
            EncounterTrail trail,
            CommunityCalendar calendar,
            Invitations invitations) {
        super(forms, "note-guest", encounters);
        this.table = table;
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
    protected FormPrefill begin(Encounter it) {
        return new FormPrefill(null, Map.of("firms", awaited(it)));
    }

    /** Later the list at the door says who was there. */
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

    /** The list as it stands then. */
    @Override
    @Transactional
    public List<Guest> submitted(UUID id, ObjectNode sent) {
        Encounter it = table.lock(encounter(id).id());
        NoteGuestForm form =
                forms.accept(handed(id), sent, null, NoteGuestForm.class).form();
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
        return guests.of(id);
    }
}
