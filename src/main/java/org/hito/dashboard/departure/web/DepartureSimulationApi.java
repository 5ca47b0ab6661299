package org.hito.dashboard.departure.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.dashboard.departure.SimulateDeparture;
import org.hito.platform.Ids;
import org.hito.platform.problem.BadInput;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that simulates an institution's departure from an initiative. */
@RestController
class DepartureSimulationApi {

    private final SimulateDeparture simulateDeparture;

    DepartureSimulationApi(SimulateDeparture simulateDeparture) {
        this.simulateDeparture = simulateDeparture;
    }

    @GetMapping("/api/initiatives/{id}/drill")
    @Operation(
            operationId = "drill_of",
            summary = "Simulate an institution's departure from an initiative",
            description = "Also lists the institutions to choose from.")
    SimulateDeparture.Answer of(@PathVariable String id, @RequestParam(defaultValue = "") String institution) {
        SimulateDeparture.Answer answer = simulateDeparture.execute(Ids.ofInitiative(id), institution);
        if (!institution.isBlank() && answer.drill() == null) {
            throw new BadInput("problem.institution-unknown", institution);
        }
        return answer;
    }
}
