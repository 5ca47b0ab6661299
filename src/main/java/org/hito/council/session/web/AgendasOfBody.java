package org.hito.council.session.web;

import java.util.List;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.session.NamedAgendas;
import org.hito.council.session.NamedAgendas.NamedAgenda;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The agendas among which whoever convenes a body chooses, beside its usual one. */
@RestController
class AgendasOfBody {

    /** @param id with which {@code GET /api/forms/convene-session?about=} begins with its points */
    record AgendaView(UUID id, String name) {}

    private final NamedAgendas agendas;
    private final Bodies bodies;
    private final SessionAccess access;

    AgendasOfBody(NamedAgendas agendas, Bodies bodies, SessionAccess access) {
        this.agendas = agendas;
        this.bodies = bodies;
        this.access = access;
    }

    @GetMapping("/api/bodies/{id}/agendas")
    List<AgendaView> agendas(@PathVariable String id) {
        return agendas.of(convened(id)).stream()
                .map(it -> new AgendaView(it.id(), it.name()))
                .toList();
    }

    @DeleteMapping("/api/bodies/{id}/agendas/{agenda}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void remove(@PathVariable String id, @PathVariable String agenda) {
        agendas.remove(get(id, agenda));
    }

    /** For whoever may convene its body. */
    NamedAgenda get(String body, String agenda) {
        UUID convened = convened(body);
        return agendas.find(Ids.of(agenda, "problem.agenda-not-found"))
                .filter(it -> it.body().equals(convened))
                .orElseThrow(() -> new NotFound("problem.agenda-not-found"));
    }

    private UUID convened(String id) {
        UUID body = Ids.of(id);
        if (!access.convenes(bodies.get(body))) {
            throw new NotAllowed("problem.not-convening");
        }
        return body;
    }
}
