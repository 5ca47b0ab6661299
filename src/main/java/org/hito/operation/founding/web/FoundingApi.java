package org.hito.operation.founding.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.operation.founding.FoundingView;
import org.hito.operation.founding.ReadFoundings;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for an initiative's progress in setting up its advisory council, director and working groups. */
@RestController
@RequestMapping("/api/initiatives/{id}/founding")
class FoundingApi {

    private final ReadFoundings read;

    FoundingApi(ReadFoundings read) {
        this.read = read;
    }

    @GetMapping
    @Operation(summary = "Read the progress of an initiative's founding tasks")
    FoundingView founding(@PathVariable String id) {
        return read.of(Ids.ofInitiative(id));
    }
}
