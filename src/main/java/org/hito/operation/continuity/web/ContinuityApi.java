package org.hito.operation.continuity.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.operation.continuity.BackingPreparations;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for the policies, plans and governments that back an initiative, and their end dates. */
@RestController
@RequestMapping("/api/initiatives/{id}/continuity")
class ContinuityApi {

    private final BackingPreparations preparations;

    ContinuityApi(BackingPreparations preparations) {
        this.preparations = preparations;
    }

    /** @param items earliest end first */
    record ContinuityJson(List<BackingPreparations.Line> items) {}

    @GetMapping
    @Operation(summary = "List an initiative's sources of support and their end dates")
    ContinuityJson all(@PathVariable String id) {
        return new ContinuityJson(preparations.lines(Ids.ofInitiative(id)));
    }
}
