package org.hito.project.decision.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.decision.GateRegister;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for gate decisions. */
@RestController
class GateDecisionApi {

    private final GateRegister register;

    GateDecisionApi(GateRegister register) {
        this.register = register;
    }

    @GetMapping("/api/gate-decisions")
    @Operation(
            summary = "List the gate decisions of the projects whose work you may read, newest first",
            description = "Cancellations are included. Gates that a project passed before it was imported are not.")
    PageOf<GateDecisionView> gateDecisions(
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable UUID project,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return register.page(new GateRegister.Filter(initiative, project), after, PageLimit.of(limit));
    }
}
