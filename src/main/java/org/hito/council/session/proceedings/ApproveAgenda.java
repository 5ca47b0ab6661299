package org.hito.council.session.proceedings;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.session.SessionContext;
import org.hito.council.session.SessionStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The chair or the secretary records that those present approved the agenda. */
@CommandRoute(
        name = "approve-agenda",
        summary = "Record that those present approved the agenda",
        page = "/sessions/{id}/agenda/approve",
        may = "approve-agenda",
        notice = "council.formalities.agenda.recorded")
public class ApproveAgenda implements ButtonCommand<SessionContext, None> {

    private final SessionFormalities formalities;

    ApproveAgenda(SessionFormalities formalities) {
        this.formalities = formalities;
    }

    @Override
    public Permission permission(SessionContext context) {
        return context.organiser();
    }

    @Override
    public Permission precondition(SessionContext context) {
        return context.statusIn(SessionStatus.OPEN)
                .unless(
                        context.session().formalities().agendaApproved(),
                        () -> StateConflict.harmless("problem.agenda-approved"));
    }

    @Override
    public None execute(SessionContext context) {
        formalities.approveAgenda(context.session());
        return None.NONE;
    }
}
