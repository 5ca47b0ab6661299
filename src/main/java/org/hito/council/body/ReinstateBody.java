package org.hito.council.body;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.identity.community.CommunitySettingEditor;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;

/** Makes a retired council or committee active again. Its seats are vacant. */
@CommandRoute(
        name = "reinstate-body",
        summary = "Make a retired body active again",
        page = "/bodies/{id}/reinstate",
        notice = "council.body.reinstated",
        errors = CommandRoute.Errors.ALL)
class ReinstateBody implements ButtonCommand<Body, Body> {

    private final BodyAdminPermission bodyAdminPermission;
    private final Bodies bodies;
    private final BodyTable table;
    private final BodyAuditWriter auditLog;
    private final CommunitySettingEditor settings;
    private final CommunityCalendar calendar;

    ReinstateBody(
            BodyAdminPermission bodyAdminPermission,
            Bodies bodies,
            BodyTable table,
            BodyAuditWriter auditLog,
            CommunitySettingEditor settings,
            CommunityCalendar calendar) {
        this.bodyAdminPermission = bodyAdminPermission;
        this.bodies = bodies;
        this.table = table;
        this.auditLog = auditLog;
        this.settings = settings;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Body body) {
        return bodyAdminPermission
                .permission()
                .unless(!body.retired(), () -> StateConflict.harmless("problem.body-not-retired"));
    }

    @Override
    public Body execute(Body body) {
        // An older council would otherwise become the community's council unnoticed.
        bodies.communityCouncil().ifPresent(it -> settings.pin(PromoterCouncilSetting.NAME));
        table.retire(body.id(), null);
        auditLog.reinstated(body);
        return table.get(body.id(), calendar.today());
    }
}
