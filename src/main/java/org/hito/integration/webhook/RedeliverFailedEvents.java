package org.hito.integration.webhook;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;

/** Queues all failed deliveries of a webhook for an immediate retry. */
@CommandRoute(
        name = "redeliver-failed-events",
        summary = "Send all failed deliveries of a webhook again",
        page = "/webhooks/{id}/redeliver",
        may = "redeliver",
        notice = "webhooks.redelivered")
class RedeliverFailedEvents implements ButtonCommand<Webhook, None> {

    private final Webhooks webhooks;
    private final WebhookDeliveryTable deliveries;
    private final AuditLog auditLog;

    RedeliverFailedEvents(Webhooks webhooks, WebhookDeliveryTable deliveries, AuditLog auditLog) {
        this.webhooks = webhooks;
        this.deliveries = deliveries;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission();
    }

    @Override
    public None execute(Webhook webhook) {
        int count = deliveries.restartFailed(webhook.id());
        auditLog.record(
                webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_REDELIVERED).with("count", count));
        return None.NONE;
    }
}
