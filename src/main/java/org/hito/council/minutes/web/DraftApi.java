package org.hito.council.minutes.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Reads the draft of minutes. */
@RestController
@RequestMapping("/api/minutes/{id}")
class DraftApi {

    private final DraftViews views;

    DraftApi(DraftViews views) {
        this.views = views;
    }

    @GetMapping("/draft")
    @Operation(summary = "Read the editable text of draft minutes")
    DraftView draft(@PathVariable String id) {
        return views.of(Ids.of(id));
    }
}
