package org.hito.integration.webhook;

import org.hito.audit.Trail;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;

/** Stops sending. Events are still queued. */
@CommandRoute(
        name = "pause-webhook",
        summary = "Pause a webhook; its events wait until it is resumed",
        page = "/webhooks/{id}/pause",
        may = "pause",
        notice = "webhooks.paused")
public class PauseWebhook implements ButtonCommand<Webhook, None> {

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final Trail trail;

    PauseWebhook(Webhooks webhooks, WebhookTable table, Trail trail) {
        this.webhooks = webhooks;
        this.table = table;
        this.trail = trail;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission().unless(webhook.paused(), () -> StateMoved.slip("problem.webhook-paused"));
    }

    @Override
    public None execute(Webhook webhook) {
        table.setPaused(webhook.id(), true);
        trail.record(webhook.auditEntry(WebhookRecords.PAUSED));
        return None.NONE;
    }
}
