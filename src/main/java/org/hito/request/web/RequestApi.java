package org.hito.request.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.hito.platform.past.Timeless;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.request.RequestTypes;
import org.hito.request.RequestViews;
import org.hito.request.Requests;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that read requests (runs of chamber-defined processes) and the kinds of request that can be started. */
@RestController
class RequestApi {

    private final Requests requests;
    private final RequestTypes types;
    private final RequestViews views;

    RequestApi(Requests requests, RequestTypes types, RequestViews views) {
        this.requests = requests;
        this.types = types;
        this.views = views;
    }

    @Timeless
    @GetMapping("/api/request-types")
    @Operation(summary = "List the chamber's own processes that the caller may start, with their start forms")
    PageOf<RequestTypes.RequestType> types(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(types.mine(), after, PageLimit.of(limit), RequestTypes.RequestType::type);
    }

    @GetMapping("/api/initiatives/{id}/requests")
    @Operation(summary = "List the requests of an initiative, newest first")
    PageOf<RequestViews.RequestSummary> all(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return requests.of(Ids.ofInitiative(id))
                .page(after, PageLimit.of(limit))
                .with(views::summaries);
    }

    @GetMapping("/api/requests")
    @Operation(summary = "List the requests that the caller may read, across initiatives, newest first")
    PageOf<RequestViews.RequestSummary> readable(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return requests.readable().page(after, PageLimit.of(limit)).with(views::summaries);
    }

    @GetMapping("/api/requests/{id}")
    @Operation(summary = "Read a request with its steps and votes")
    RequestViews.RequestDetail one(@PathVariable String id) {
        return views.view(requests.visible(id));
    }
}
