package org.hito.operation.representation.web;

import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.hito.operation.representation.ReadRepresentations;
import org.hito.operation.representation.RecordRepresentation;
import org.hito.operation.representation.Representation;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.command.SentForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** What is said to governments in the name of firms, for programs. */
@RestController
class RepresentationApi {

    private final ReadRepresentations read;
    private final RecordRepresentation record;

    RepresentationApi(ReadRepresentations read, RecordRepresentation record) {
        this.read = read;
        this.record = record;
    }

    /** Newest first, each as it stands. */
    @GetMapping("/api/initiatives/{id}/representation")
    PageOf<Representation> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(read.of(Ids.ofInitiative(id)), after, PageLimit.of(limit), Representation::id);
    }

    /** By the form {@code record-representation}. */
    @PostMapping("/api/initiatives/{id}/representation")
    ResponseEntity<Representation> record(@PathVariable String id, @RequestBody SentForm sent) {
        UUID recorded = record.submitted(Ids.ofInitiative(id), sent);
        return ResponseEntity.created(URI.create("/api/representations/" + recorded))
                .body(read.versions(recorded).get(0));
    }

    @GetMapping("/api/representations/{id}")
    Representation one(@PathVariable String id) {
        return read.versions(of(id)).get(0);
    }

    /** Everything that was recorded of it, the last version first. */
    @GetMapping("/api/representations/{id}/versions")
    List<Representation> versions(@PathVariable String id) {
        return read.versions(of(id));
    }

    /** Takes the place of what was recorded before, by the same form. */
    @PutMapping("/api/representations/{id}")
    Representation change(@PathVariable String id, @RequestBody SentForm sent) {
        UUID changed = read.versions(of(id)).get(0).id();
        record.submitted(changed, sent);
        return read.versions(changed).get(0);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.representation-not-found");
    }
}
