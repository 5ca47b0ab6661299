package org.hito.council.agenda;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.proposal.AgendaProposals;
import org.hito.council.session.proposal.ProposeForAgenda;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/**
 * Reminds the person who calls a council's sessions of the agenda items that have been proposed, for the session
 * already called or for the next one.
 */
@Component
class ProposalsPendingActions implements PendingActions {

    private final AgendaProposals agendaProposals;
    private final ProposeForAgenda propose;
    private final SessionAccess access;
    private final NextSessions sessions;
    private final Bodies bodies;

    ProposalsPendingActions(
            AgendaProposals agendaProposals,
            ProposeForAgenda propose,
            SessionAccess access,
            NextSessions sessions,
            Bodies bodies) {
        this.agendaProposals = agendaProposals;
        this.propose = propose;
        this.access = access;
        this.sessions = sessions;
        this.bodies = bodies;
    }

    @Override
    public List<PendingAction> mine() {
        return agendaProposals.bodies().stream()
                .map(bodies::get)
                .filter(access::convenes)
                .flatMap(it -> line(it).stream())
                .toList();
    }

    private Optional<PendingAction> line(Body body) {
        int proposed = propose.candidates(body.id()).proposed().size();
        return proposed == 0
                ? Optional.empty()
                : Optional.of(new PendingAction(
                        "council.agenda.proposals-awaited",
                        Map.of("body", body.name(), "points", String.valueOf(proposed)),
                        path(body)));
    }

    private String path(Body body) {
        return Optional.ofNullable(sessions.of(List.of(body.id())).get(body.id()))
                .filter(it -> it.status() == SessionStatus.CONVENED)
                .map(it -> "/sessions/" + it.id() + "#agenda-title")
                .orElse("/bodies/" + body.id() + "/sessions/new");
    }
}
