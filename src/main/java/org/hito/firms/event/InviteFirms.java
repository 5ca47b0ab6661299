package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.firms.need.RecordNeed;
import org.hito.form.FormOption;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Invites more firms to a firm event, and returns the whole guest list. */
@CommandRoute(
        name = "invite-firms",
        summary = "Invite more firms to an encounter; returns the whole guest list",
        page = "/encounters/{id}/invitations",
        operation = "encounterChange_invite",
        status = HttpStatus.CREATED,
        notice = "encounter.invite.done")
@CommandForm(title = "encounter.invite")
public class InviteFirms implements FormCommand<FirmEvent, PageOf<Guest>> {
    private final GuestTable guests;
    private final RecordNeed recordNeed;
    private final GuestNotifier guestNotifier;
    private final ChangeFirmEvent change;
    private final FirmEventAuditWriter auditLog;
    private final CommunityCalendar calendar;

    InviteFirms(
            GuestTable guests,
            RecordNeed recordNeed,
            GuestNotifier guestNotifier,
            ChangeFirmEvent change,
            FirmEventAuditWriter auditLog,
            CommunityCalendar calendar) {
        this.guests = guests;
        this.recordNeed = recordNeed;
        this.guestNotifier = guestNotifier;
        this.change = change;
        this.auditLog = auditLog;
        this.calendar = calendar;
    }

    /** Offers the firms that are not invited yet. */
    @Override
    public FormPrefill prefill(FirmEvent it) {
        return new FormPrefill(null, Map.of("firms", others(it)));
    }

    /** Permitted until the last day, while some firm is not invited. */
    @Override
    public Permission permission(FirmEvent it) {
        return change.permission(it)
                .unless(!it.open(), () -> new StateConflict("problem.encounter-over"))
                .unless(calendar.past(it.lastDay()), () -> new StateConflict("problem.encounter-day-past"))
                .unless(others(it).isEmpty(), () -> StateConflict.harmless("problem.all-invited"));
    }

    private List<FormOption> others(FirmEvent it) {
        Set<String> alreadyInvited = guests.of(it.id()).stream()
                .map(guest -> guest.firm().id().toString())
                .collect(Collectors.toSet());
        return recordNeed.firms(it.initiative()).stream()
                .filter(firm -> !alreadyInvited.contains(firm.value()))
                .toList();
    }

    @Override
    public PageOf<Guest> execute(FirmEvent it, FormInput input) {
        Set<UUID> firms = input.validate(InviteFirmsForm.class).firms().stream()
                .map(UUID::fromString)
                .collect(Collectors.toSet());
        guests.invite(it.id(), firms);
        List<Guest> all = guests.of(it.id());
        List<Guest> invited =
                all.stream().filter(guest -> firms.contains(guest.firm().id())).toList();
        guestNotifier.invite(it, invited);
        auditLog.invited(it, invited);
        return new PageOf<>(all, null);
    }
}
