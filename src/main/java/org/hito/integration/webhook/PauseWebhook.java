package org.hito.integration.webhook;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Stops sending events to a webhook. They are still queued. */
@CommandRoute(
        name = "pause-webhook",
        summary = "Pause a webhook; its events wait until it is resumed",
        page = "/webhooks/{id}/pause",
        may = "pause",
        notice = "webhooks.paused")
class PauseWebhook implements ButtonCommand<Webhook, None> {

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final AuditLog auditLog;

    PauseWebhook(Webhooks webhooks, WebhookTable table, AuditLog auditLog) {
        this.webhooks = webhooks;
        this.table = table;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission().unless(webhook.paused(), () -> StateConflict.harmless("problem.webhook-paused"));
    }

    @Override
    public None execute(Webhook webhook) {
        table.setPaused(webhook.id(), true);
        auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_PAUSED));
        return None.NONE;
    }
}
