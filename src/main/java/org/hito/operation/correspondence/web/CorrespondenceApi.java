package org.hito.operation.correspondence.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.operation.correspondence.Correspondence;
import org.hito.operation.correspondence.FiledLetter;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads letters. */
@RestController
class CorrespondenceApi {

    private final Correspondence letters;

    CorrespondenceApi(Correspondence letters) {
        this.letters = letters;
    }

    @GetMapping("/api/initiatives/{id}/letters")
    @Operation(summary = "List or search the letters of an initiative, the newest first")
    PageOf<FiledLetter> all(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return letters.of(Ids.ofInitiative(id), q, after, PageLimit.of(limit));
    }

    @GetMapping("/api/letters/{id}")
    @Operation(summary = "Read a filed letter")
    FiledLetter one(@PathVariable String id) {
        return letters.get(id);
    }
}
