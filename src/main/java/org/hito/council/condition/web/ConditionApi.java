package org.hito.council.condition.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.council.condition.ConditionList;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading conditions. Meeting and verifying a condition go through the task API. */
@RestController
@RequestMapping("/api/conditions")
class ConditionApi {

    private final ConditionList list;
    private final ConditionViews views;

    ConditionApi(ConditionList list, ConditionViews views) {
        this.list = list;
        this.views = views;
    }

    @GetMapping
    @Operation(
            summary = "List the conditions of approvals by due date",
            description = "With `pending`, settled conditions are left out.")
    PageOf<ConditionView> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(defaultValue = "false") boolean pending,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return Ids.filter(initiative)
                .flatMap(of -> Ids.filter(body)
                        .map(in -> list.page(new ConditionList.Filter(of.id(), in.id(), pending), after, rows)))
                .map(page -> page.with(views::of))
                .orElse(PageOf.empty());
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a condition of an approval")
    ConditionView condition(@PathVariable String id) {
        return views.of(list.visible(Ids.of(id)));
    }
}
