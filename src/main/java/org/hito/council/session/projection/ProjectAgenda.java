package org.hito.council.session.projection;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.session.ProjectionTable;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionStatus;
import org.hito.platform.Permission;

/** Takes a presented point or a result off the projector, which then shows the agenda. */
@CommandRoute(
        name = "project-agenda",
        summary = "Show the agenda on the projector",
        page = "/sessions/{id}/agenda/present",
        notice = "projector.agenda-shown")
public class ProjectAgenda implements ButtonCommand<SessionContext, None> {

    private final ProjectionTable projection;

    ProjectAgenda(ProjectionTable projection) {
        this.projection = projection;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.statusIn(SessionStatus.OPEN).and(context.noPointOpen());
    }

    @Override
    public None execute(SessionContext context) {
        projection.showAgenda(context.session().id());
        return None.NONE;
    }
}
