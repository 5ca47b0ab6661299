package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.firms.event.NoteGuestForm.GuestUpdate;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.form.FormOption;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;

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
public class NoteGuest implements FormCommand<FirmEvent, PageOf<Guest>> {
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final FirmQuestions questions;
    private final GuestNotifier guestNotifier;
    private final ChangeFirmEvent change;
    private final FirmEventAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final Invitations invitations;

    NoteGuest(
            GuestTable guests,
            MeetingTable meetings,
            FirmQuestions questions,
            GuestNotifier guestNotifier,
            ChangeFirmEvent change,
            FirmEventAuditWriter auditLog,
            CommunityCalendar calendar,
            Invitations invitations) {
        this.guests = guests;
        this.meetings = meetings;
        this.questions = questions;
        this.guestNotifier = guestNotifier;
        this.change = change;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.invitations = invitations;
    }

    @Override
    public FormPrefill prefill(FirmEvent it) {
        return new FormPrefill(null, Map.of("firms", awaited(it)), Invitations.hidden(it));
    }

    /** Permitted until the last day. After that, only attendance is recorded. */
    @Override
    public Permission permission(FirmEvent it) {
        return change.permission(it)
                .unless(!it.open(), () -> new StateConflict("problem.encounter-over"))
                .unless(calendar.past(it.lastDay()), () -> new StateConflict("problem.encounter-day-past"))
                .unless(awaited(it).isEmpty(), () -> new StateConflict("problem.nobody-awaited"));
    }

    private List<FormOption> awaited(FirmEvent it) {
        return guests.of(it.id()).stream()
                .filter(guest -> guest.came() == null)
                .map(guest -> new FormOption(
                        guest.firm().id().toString(), guest.firm().name()))
                .toList();
    }

    @Override
    public PageOf<Guest> execute(FirmEvent it, FormInput input) {
        UUID id = it.id();
        NoteGuestForm form = input.validate(NoteGuestForm.class);
        Guest guest = guests.find(id, form.firm()).orElseThrow();
        List<FirmQuestion> open = questions.cancelAboutEvent(id, form.firm());
        if (form.said() == GuestUpdate.TAKEN_OFF) {
            String grounds = Objects.requireNonNull(form.grounds());
            guests.remove(id, form.firm());
            meetings.removeFirm(id, form.firm());
            guestNotifier.removed(it, guest, open, grounds);
            auditLog.guestRemoved(it, guest.firm(), grounds);
        } else {
            invitations.reply(
                    it,
                    guest.firm(),
                    form.said() == GuestUpdate.COMES ? GuestAnswer.YES : GuestAnswer.NO,
                    form.who(),
                    form.wish());
        }
        return new PageOf<>(guests.of(id), null);
    }
}
