package org.hito.operation.representation.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.operation.representation.ReadRepresentations;
import org.hito.operation.representation.Representation;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for representations: issues that an initiative raises with a government for its firms. */
@RestController
class RepresentationApi {

    private final ReadRepresentations read;

    RepresentationApi(ReadRepresentations read) {
        this.read = read;
    }

    @GetMapping("/api/initiatives/{id}/representation")
    @Operation(summary = "List the matters that an initiative raised with governments")
    PageOf<Representation> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(read.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), Representation::id);
    }

    @GetMapping("/api/representations/{id}")
    @Operation(summary = "Read a matter raised with a government")
    Representation one(@PathVariable String id) {
        return read.versions(of(id)).get(0);
    }

    @GetMapping("/api/representations/{id}/versions")
    @Operation(summary = "List the versions of a matter raised with a government")
    List<Representation> versions(@PathVariable String id) {
        return read.versions(of(id));
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.representation-not-found");
    }
}
