package org.hito.organisation.merge.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.organisation.merge.Duplicates;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists possible duplicate organisations. */
@RestController
@RequestMapping("/api/actors")
class MergeApi {

    record Pairs(List<Duplicates.Pair> items) {}

    private final Duplicates duplicates;

    MergeApi(Duplicates duplicates) {
        this.duplicates = duplicates;
    }

    @GetMapping("/duplicates")
    @Operation(summary = "List possible duplicate organisations, most similar first")
    Pairs duplicates() {
        return new Pairs(duplicates.all());
    }
}
