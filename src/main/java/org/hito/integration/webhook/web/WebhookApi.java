package org.hito.integration.webhook.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.integration.webhook.WebhookDelivery;
import org.hito.integration.webhook.WebhookDelivery.DeliveryState;
import org.hito.integration.webhook.WebhookView;
import org.hito.integration.webhook.Webhooks;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads webhooks and their delivery logs. */
@RestController
@RequestMapping("/api/webhooks")
class WebhookApi {

    private final Webhooks webhooks;

    WebhookApi(Webhooks webhooks) {
        this.webhooks = webhooks;
    }

    @GetMapping
    @Operation(summary = "List the webhooks")
    PageOf<WebhookView> list(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(webhooks.all(), after, PageLimit.of(limit), WebhookView::id);
    }

    @GetMapping("/{id}")
    @Operation(summary = "Get a webhook and its status")
    WebhookView get(@PathVariable String id) {
        return webhooks.view(webhooks.get(id));
    }

    @GetMapping("/{id}/deliveries")
    @Operation(summary = "List the deliveries of a webhook, newest first")
    PageOf<WebhookDelivery> deliveries(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable DeliveryState state,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return webhooks.log(webhooks.get(id), state, after, PageLimit.of(limit));
    }
}
