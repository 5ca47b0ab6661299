package org.hito.council.minutes.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.council.body.Bodies;
import org.hito.council.minutes.Recommendations;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists the recommendations of an advisory council. */
@RestController
class RecommendationApi {

    private final Bodies bodies;
    private final Recommendations recommendations;

    RecommendationApi(Bodies bodies, Recommendations recommendations) {
        this.bodies = bodies;
        this.recommendations = recommendations;
    }

    @GetMapping("/api/bodies/{id}/recommendations")
    @Operation(summary = "List the recommendations of an advisory council")
    PageOf<Recommendations.RecommendedPoint> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return recommendations.of(bodies.get(Ids.of(id)), after, PageLimit.of(limit));
    }
}
