package org.hito.council.session.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.agenda.NamedAgendas;
import org.hito.council.session.agenda.NamedAgendas.NamedAgenda;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists a body's named agendas, which a convener may choose instead of the default one. */
@RestController
class SavedAgendaApi {

    /** @param id pass it to {@code GET /api/forms/convene-session?about=} to prefill the form with this agenda */
    record AgendaView(UUID id, String name) {}

    private final NamedAgendas agendas;
    private final Bodies bodies;
    private final SessionAccess access;

    SavedAgendaApi(NamedAgendas agendas, Bodies bodies, SessionAccess access) {
        this.agendas = agendas;
        this.bodies = bodies;
        this.access = access;
    }

    @GetMapping("/api/bodies/{id}/agendas")
    @Operation(operationId = "agendasOfBody_agendas", summary = "List the saved agendas of a body")
    List<AgendaView> agendas(@PathVariable String id) {
        return agendas.of(convened(id)).stream()
                .map(it -> new AgendaView(it.id(), it.name()))
                .toList();
    }

    NamedAgenda get(String body, String agenda) {
        return agendas.get(convened(body), agenda);
    }

    private UUID convened(String id) {
        Body body = bodies.get(Ids.of(id));
        access.convenePermission(body).require();
        return body.id();
    }
}
