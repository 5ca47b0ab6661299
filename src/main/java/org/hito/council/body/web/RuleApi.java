package org.hito.council.body.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for voting rules: all versions of a body's rule, and the built-in presets (rule packs). */
@RestController
class RuleApi {

    private final BodyViews views;

    RuleApi(BodyViews views) {
        this.views = views;
    }

    @GetMapping("/api/bodies/{id}/rules")
    @Operation(summary = "List the past, current and future voting rules of a body")
    PageOf<BodyView.RuleView> rules(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(views.rules(Ids.of(id)), after, PageLimit.of(limit), BodyView.RuleView::version);
    }

    @GetMapping("/api/rule-packs")
    @Operation(summary = "List the built-in sets of voting rules")
    List<BodyView.PackView> packs() {
        return views.packs();
    }
}
