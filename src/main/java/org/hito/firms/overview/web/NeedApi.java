package org.hito.firms.overview.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.firms.need.Needs;
import org.hito.firms.referral.Referral;
import org.hito.firms.referral.Referrals;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the needs of firms, with their answers and referrals. */
@RestController
class NeedApi {

    private final Needs needs;
    private final Referrals referrals;

    NeedApi(Needs needs, Referrals referrals) {
        this.needs = needs;
        this.referrals = referrals;
    }

    @GetMapping("/api/initiatives/{id}/needs")
    @Operation(summary = "List the needs of an initiative's firms, newest first")
    PageOf<Need> all(
            @PathVariable String id,
            @ParameterObject @ModelAttribute NeedQuery asked,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return needs.page(Ids.ofInitiative(id), asked.filter(), after, PageLimit.of(limit));
    }

    @GetMapping("/api/needs/{id}")
    @Operation(summary = "Read a firm's need")
    Need one(@PathVariable String id) {
        return needs.get(of(id));
    }

    @GetMapping("/api/needs/{id}/referrals")
    @Operation(summary = "List the referrals of a need, newest first")
    PageOf<Referral> referrals(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(referrals.of(List.of(needs.get(of(id)))), after, PageLimit.of(limit), Referral::id);
    }

    static UUID of(String id) {
        return Ids.of(id, "problem.need-not-found");
    }
}
