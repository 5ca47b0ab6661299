package org.hito.organisation.merge.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.organisation.merge.DuplicateOrganisationFinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists possible duplicate organisations. */
@RestController
@RequestMapping("/api/actors")
class MergeApi {

    record Pairs(List<DuplicateOrganisationFinder.Pair> items) {}

    private final DuplicateOrganisationFinder duplicateOrganisationFinder;

    MergeApi(DuplicateOrganisationFinder duplicateOrganisationFinder) {
        this.duplicateOrganisationFinder = duplicateOrganisationFinder;
    }

    @GetMapping("/duplicates")
    @Operation(summary = "List possible duplicate organisations, most similar first")
    Pairs duplicates() {
        return new Pairs(duplicateOrganisationFinder.all());
    }
}
