package org.hito.council.minutes.web;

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

    /** Empty where minutes were drafted without words of their own. */
    @GetMapping("/draft")
    DraftView draft(@PathVariable String id) {
        return views.of(Ids.of(id));
    }
}
