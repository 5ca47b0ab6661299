package org.hito.council.session;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.platform.Permission;

/** Invites a guest, who has no seat and no vote, to one agenda point. */
@CommandRoute(
        name = "invite-guest",
        summary = "Invite a guest to an agenda point",
        page = "/sessions/{id}/items/{number:int}/guests",
        operation = "attendant_invite",
        optionalBody = true,
        notice = "council.guest.invited")
public class InviteGuest implements InputCommand<PointContext, SentAttendance, None> {

    private static final int MAX_NAME = 200;

    private final SessionTrail trail;
    private final Attendants attendants;

    InviteGuest(SessionTrail trail, Attendants attendants) {
        this.trail = trail;
        this.attendants = attendants;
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
    public None execute(PointContext context, SentAttendance input, InputCheck check) {
        String name = check.line("name", input.name(), MAX_NAME);
        check.validate();
        attendants.invite(context.session().id(), context.point().number(), name);
        trail.guest(context.session(), context.point(), name, "council.guest-invited");
        return None.NONE;
    }
}
