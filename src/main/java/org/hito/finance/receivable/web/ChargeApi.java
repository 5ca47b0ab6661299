package org.hito.finance.receivable.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.Optional;
import java.util.Set;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.ChargeStatus;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.EnumParser;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for reading what firms owe for services. A payment is recorded with the form {@code record-payment}. */
@RestController
@RequestMapping("/api/charges")
class ChargeApi {

    private final ChargeReader charges;
    private final ChargeViews views;

    ChargeApi(ChargeReader charges, ChargeViews views) {
        this.charges = charges;
        this.views = views;
    }

    @GetMapping
    @Operation(summary = "List charges by due date")
    PageOf<ChargeJson> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String firm,
            @RequestParam(defaultValue = "") String status,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        ChargeStatus now = EnumParser.ofNullable(ChargeStatus.values(), status);
        Optional<Ids.Filter> of = Ids.filter(initiative);
        Optional<Ids.Filter> by = Ids.filter(firm);
        int rows = PageLimit.of(limit);
        return of.isEmpty() || by.isEmpty()
                ? PageOf.empty()
                : charges.page(
                                new ChargeReader.Filter(
                                        of.get().id(), by.get().id(), now == null ? Set.of() : Set.of(now)),
                                after,
                                rows)
                        .map(ChargeJson::of);
    }

    @GetMapping("/{id}")
    @Operation(summary = "Read a charge for a service", description = "A charge has the id of its service delivery.")
    ChargeJson charge(@PathVariable String id) {
        return views.view(views.seen(id));
    }
}
