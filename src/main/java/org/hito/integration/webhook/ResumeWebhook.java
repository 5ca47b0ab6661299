package org.hito.integration.webhook;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Ends a pause and sends all undelivered events. */
@CommandRoute(
        name = "resume-webhook",
        summary = "Resume a paused webhook and send its undelivered events",
        page = "/webhooks/{id}/resume",
        may = "resume",
        notice = "webhooks.resumed")
class ResumeWebhook implements ButtonCommand<Webhook, None> {

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final WebhookDeliveryTable deliveries;
    private final AuditLog auditLog;

    ResumeWebhook(Webhooks webhooks, WebhookTable table, WebhookDeliveryTable deliveries, AuditLog auditLog) {
        this.webhooks = webhooks;
        this.table = table;
        this.deliveries = deliveries;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission()
                .unless(!webhook.paused(), () -> StateConflict.harmless("problem.webhook-not-paused"));
    }

    @Override
    public None execute(Webhook webhook) {
        table.setPaused(webhook.id(), false);
        // Otherwise the pause would use up the time for retries.
        deliveries.restartFailed(webhook.id());
        auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_RESUMED));
        return None.NONE;
    }
}
