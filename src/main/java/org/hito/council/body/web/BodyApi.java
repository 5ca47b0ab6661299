package org.hito.council.body.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading councils and committees with their seats. */
@RestController
class BodyApi {

    private final Bodies bodies;
    private final BodyViews views;

    BodyApi(Bodies bodies, BodyViews views) {
        this.bodies = bodies;
        this.views = views;
    }

    @GetMapping("/api/bodies")
    @Operation(summary = "List councils and advisory bodies")
    PageOf<BodyView> list(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(bodies.all(), after, PageLimit.of(limit), Body::id).map(views::of);
    }

    @GetMapping("/api/bodies/{id}")
    @Operation(summary = "Read a council or advisory body with its seats")
    BodyView body(@PathVariable String id) {
        return views.of(bodies.get(Ids.of(id)));
    }
}
