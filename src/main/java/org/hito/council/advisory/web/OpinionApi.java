package org.hito.council.advisory.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Optional;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints for reading consultations of advisory councils. An adviser gives an opinion by completing their own
 * task.
 */
@RestController
@RequestMapping("/api/opinions")
class OpinionApi {

    private final OpinionViews views;

    OpinionApi(OpinionViews views) {
        this.views = views;
    }

    @GetMapping
    @Operation(summary = "List the advisory opinions of an initiative or a body, newest first")
    PageOf<OpinionView> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int most = PageLimit.of(limit);
        if (initiative != null && !initiative.isEmpty()) {
            return PageOf.of(Ids.find(initiative).map(views::in).orElse(List.of()), after, most, OpinionView::id);
        }
        return Optional.ofNullable(body)
                .flatMap(Ids::find)
                .map(it -> views.ofBody(it, after, most))
                .orElseGet(PageOf::empty);
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read an advisory opinion")
    OpinionView opinion(@PathVariable String id) {
        return views.of(Ids.of(id));
    }
}
