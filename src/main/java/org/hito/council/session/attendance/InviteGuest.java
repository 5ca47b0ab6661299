package org.hito.council.session.attendance;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.PointContext;
import org.hito.council.session.SessionAuditWriter;
import org.hito.platform.Permission;

/** Invites a guest, who has no seat and no vote, to one agenda point. */
@CommandRoute(
        name = "invite-guest",
        summary = "Invite a guest to an agenda point",
        page = "/sessions/{id}/items/{number:int}/guests",
        operation = "attendant_invite",
        optionalBody = true,
        notice = "council.guest.invited")
public class InviteGuest implements InputCommand<PointContext, GuestOrApologyRequest, None> {

    private static final int MAX_NAME = 200;

    private final SessionAuditWriter auditLog;
    private final GuestsAndApologies guestsAndApologies;

    InviteGuest(SessionAuditWriter auditLog, GuestsAndApologies guestsAndApologies) {
        this.auditLog = auditLog;
        this.guestsAndApologies = guestsAndApologies;
    }

    @Override
    public Permission permission(PointContext context) {
        return context.parent().organiser();
    }

    /** Guests may arrive unannounced, so this is possible until the point ends. */
    @Override
    public Permission precondition(PointContext context) {
        AgendaPoint point = context.point();
        return context.parent()
                .notEnded()
                .unless(point.status() != AgendaStatus.WAITING && !point.open(), context::wrongStatus);
    }

    @Override
    public None execute(PointContext context, GuestOrApologyRequest input, InputCheck check) {
        String name = check.line("name", input.name(), MAX_NAME);
        check.validate();
        guestsAndApologies.invite(context.session().id(), context.point().number(), name);
        auditLog.guest(context.session(), context.point(), name, CouncilAuditEvents.GUEST_INVITED);
        return None.NONE;
    }
}
