package org.hito.council.session.projection;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.session.PointContext;
import org.hito.council.session.ProjectionTable;
import org.hito.council.session.SessionStatus;
import org.hito.platform.Permission;

/** Puts an agenda point's slides on the projector. It opens no vote. */
@CommandRoute(
        name = "present-point",
        summary = "Show an agenda point on the projector",
        page = "/sessions/{id}/items/{number:int}/present",
        notice = "projector.presented")
public class PresentPoint implements ButtonCommand<PointContext, None> {

    private final ProjectionTable projection;

    PresentPoint(ProjectionTable projection) {
        this.projection = projection;
    }

    @Override
    public Permission permission(PointContext context) {
        return context.parent().organiser();
    }

    @Override
    public Permission precondition(PointContext context) {
        return context.parent()
                .statusIn(SessionStatus.OPEN)
                .and(context.parent().noPointOpen())
                .and(context.waiting());
    }

    @Override
    public None execute(PointContext context) {
        projection.show(context.session().id(), context.point().number());
        return None.NONE;
    }
}
