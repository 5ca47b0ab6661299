package org.hito.admin.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Locale;
import org.hito.admin.Incidents;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists failed process steps, for administrators and auditors. */
@RestController
@RequestMapping("/api/incidents")
class IncidentApi {

    private final Incidents incidents;

    IncidentApi(Incidents incidents) {
        this.incidents = incidents;
    }

    @GetMapping
    @Operation(summary = "List failed process steps")
    List<Incidents.Incident> all(Locale language) {
        return incidents.all(language);
    }
}
