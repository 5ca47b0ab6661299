package org.hito.council.round.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.council.item.ItemDocument;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads rounds through the API. */
@RestController
@RequestMapping("/api/rounds")
class RoundApi {

    private final RoundAccess access;
    private final RoundList list;
    private final RoundViews views;

    RoundApi(RoundAccess access, RoundList list, RoundViews views) {
        this.access = access;
        this.list = list;
        this.views = views;
    }

    @GetMapping
    @Operation(summary = "List voting rounds")
    PageOf<RoundView> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String body,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return Ids.filter(initiative)
                .flatMap(of -> Ids.filter(body)
                        .map(in -> list.page(new RoundList.Filter(of.id(), in.id(), null), after, rows)))
                .map(page -> page.with(views::of))
                .orElse(PageOf.empty());
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a voting round")
    RoundView round(@PathVariable String id) {
        return views.of(access.visible(Ids.of(id)));
    }

    @GetMapping("/{id}/papers")
    @Operation(
            summary = "Read the material that members review before they vote",
            description = "A recused member gets 403.")
    List<ItemDocument> papers(@PathVariable String id) {
        Round round = access.visible(Ids.of(id));
        access.requireDocumentAccess(round.item().id());
        return round.item().papers();
    }
}
