package org.hito.council.body;

import java.time.LocalDate;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.ReasonRequest;
import org.hito.identity.community.CommunitySettings;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;

/** Retires a council or committee that has no open work, and vacates its seats. Its decisions and minutes stay. */
@CommandRoute(
        name = "retire-body",
        summary = "Retire a body that has no open work",
        page = "/bodies/{id}/retire",
        notice = "council.body.retired",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.retire-body")
class RetireBody implements InputCommand<Body, ReasonRequest, Body> {

    private final BodyAdminPermission bodyAdminPermission;
    private final Bodies bodies;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final PendingMatters pending;
    private final InitiativesOfBody initiatives;
    private final CommunitySettings settings;
    private final VacateSeat vacate;
    private final CommunityCalendar calendar;

    RetireBody(
            BodyAdminPermission bodyAdminPermission,
            Bodies bodies,
            BodyTable table,
            BodyAuditWriter auditLog,
            PendingMatters pending,
            InitiativesOfBody initiatives,
            CommunitySettings settings,
            VacateSeat vacate,
            CommunityCalendar calendar) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.bodies = bodies;
        this.table = table;
        this.auditLog = auditLog;
        this.pending = pending;
        this.initiatives = initiatives;
        this.settings = settings;
        this.vacate = vacate;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Body body) {
        return bodyAdminPermission.permission().and(body.active());
    }

    @Override
    public Permission precondition(Body body) {
        boolean ofCommunity =
                bodies.communityCouncil().filter(body.id()::equals).isPresent();
        boolean chosen = settings.stored(PromoterCouncilSetting.NAME)
                .filter(body.id().toString()::equals)
                .isPresent();
        return Permission.granted()
                .unless(
                        ofCommunity && (chosen || bodies.communityCouncils().size() > 1),
                        () -> new StateConflict("problem.retire-community-council"))
                .unless(
                        initiatives.of(body.id()).stream().findFirst(),
                        it -> new StateConflict(
                                body.advisory() ? "problem.retire-advisory-council" : "problem.retire-council-in-use",
                                it.name()))
                .unless(
                        pending.isSitting(body.id()) || pending.ofCommunity(body.id()),
                        () -> new StateConflict("problem.council-has-matter"))
                .unless(
                        pending.hasUnfinishedSessions(body.id()),
                        () -> new StateConflict("problem.retire-council-sessions"));
    }

    @Override
    public Body execute(Body body, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        LocalDate today = calendar.today();
        table.seats(body.id(), today).forEach(it -> vacate.clear(new SeatContext(it, body, today)));
        table.retire(body.id(), today);
        auditLog.retired(body, today, grounds);
        return table.get(body.id(), today);
    }
}
