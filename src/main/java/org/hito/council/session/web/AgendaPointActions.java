package org.hito.council.session.web;

import java.util.ArrayList;
import java.util.List;
import org.hito.command.Commands;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.PointContext;
import org.hito.council.session.Session;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionRoles;
import org.hito.council.session.agenda.AgendaAttachments;
import org.hito.council.session.attendance.InviteGuest;
import org.springframework.stereotype.Component;

/**
 * Lists the actions that the current user may take on an agenda item of a council session. The REST API returns them in
 * the field {@code may}.
 */
@Component
class AgendaPointActions {

    private final Commands commands;
    private final AgendaAttachments agendaAttachments;

    AgendaPointActions(Commands commands, AgendaAttachments agendaAttachments) {
        this.commands = commands;
        this.agendaAttachments = agendaAttachments;
    }

    /** Uploading a file is not a command. Its entry comes before the one for guests, so both are added here. */
    List<String> at(Session session, AgendaPoint point, SessionRoles sessionRoles) {
        PointContext context = new PointContext(new SessionContext(session, sessionRoles), point);
        List<String> may = new ArrayList<>(commands.may(context));
        if (agendaAttachments.permission(context).isGranted()) {
            may.add("paper");
        }
        if (commands.permits(InviteGuest.class, context)) {
            may.add("guest");
        }
        return may;
    }
}
