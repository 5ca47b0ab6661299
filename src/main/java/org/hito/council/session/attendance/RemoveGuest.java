package org.hito.council.session.attendance;

import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.session.PointContext;
import org.hito.council.session.SessionAuditWriter;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionId;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;

/** Withdraws a guest's invitation, for as long as guests can be invited to the point. */
@CommandRoute(
        name = "remove-guest",
        summary = "Withdraw a guest's invitation",
        page = "/sessions/{id}/guests/{guest}/remove",
        api = "DELETE /api/sessions/{id}/guests/{guest}",
        operation = "attendant_takeBack",
        notice = "council.guest.removed")
class RemoveGuest implements ButtonCommand<RemoveGuest.Invitation, SessionId>, SubjectLoader<RemoveGuest.Invitation> {

    public record Invitation(PointContext at, Guest guest) {}

    private final SessionContext.Loader sessions;
    private final InviteGuest invite;
    private final GuestsAndApologies guestsAndApologies;
    private final SessionAuditWriter auditLog;

    RemoveGuest(
            SessionContext.Loader sessions,
            InviteGuest invite,
            GuestsAndApologies guestsAndApologies,
            SessionAuditWriter auditLog) {
        this.sessions = sessions;
        this.invite = invite;
        this.guestsAndApologies = guestsAndApologies;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Invitation invitation) {
        return invite.permission(invitation.at()).and(invite.precondition(invitation.at()));
    }

    @Override
    public SessionId execute(Invitation invitation) {
        PointContext at = invitation.at();
        guestsAndApologies.disinvite(invitation.guest());
        auditLog.guest(at.session(), at.point(), invitation.guest().name(), CouncilAuditEvents.GUEST_REMOVED);
        return new SessionId(at.session().id());
    }

    @Override
    public Invitation find(Target target) {
        return load(sessions.find(target), target);
    }

    @Override
    public Invitation lock(Target target) {
        return load(sessions.lock(target), target);
    }

    @Override
    public String page(Invitation invitation) {
        return sessions.page(invitation.at().parent());
    }

    private Invitation load(SessionContext context, Target target) {
        UUID id = target.id("guest", "problem.not-found");
        Guest guest = guestsAndApologies.guests(context.session().id()).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.guest-not-found"));
        return new Invitation(context.point(guest.number()), guest);
    }
}
