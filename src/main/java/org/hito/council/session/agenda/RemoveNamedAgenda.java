package org.hito.council.session.agenda;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Deletes one of a body's saved agendas. */
@CommandRoute(
        name = "remove-named-agenda",
        summary = "Delete a saved agenda of a body",
        page = "/bodies/{id}/agendas/{agenda}/remove",
        api = "DELETE /api/bodies/{id}/agendas/{agenda}",
        operation = "agendasOfBody_remove",
        status = HttpStatus.NO_CONTENT,
        notice = "council.agendas.removed")
@Irreversible("confirm.remove-agenda")
class RemoveNamedAgenda
        implements ButtonCommand<RemoveNamedAgenda.Selection, None>, SubjectLoader<RemoveNamedAgenda.Selection> {

    /** @param agenda its id, which is looked up only after the permission check */
    public record Selection(Body body, String agenda) {}

    private final NamedAgendas agendas;
    private final Bodies bodies;
    private final SessionAccess access;

    RemoveNamedAgenda(NamedAgendas agendas, Bodies bodies, SessionAccess access) {
        this.agendas = agendas;
        this.bodies = bodies;
        this.access = access;
    }

    @Override
    public Permission permission(Selection selection) {
        return access.convenePermission(selection.body());
    }

    @Override
    public None execute(Selection selection) {
        agendas.remove(agendas.get(selection.body().id(), selection.agenda()));
        return None.NONE;
    }

    @Override
    public Selection find(Target target) {
        return new Selection(bodies.get(target.id("problem.not-found")), target.text("agenda"));
    }

    @Override
    public String title(Selection selection) {
        return agendas.get(selection.body().id(), selection.agenda()).name();
    }

    @Override
    public String page(Selection selection) {
        return "/bodies/" + selection.body().id() + "/sessions/new";
    }
}
