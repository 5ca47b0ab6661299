package org.hito.integration.webhook;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Deletes a webhook with its queue and its delivery log. */
@CommandRoute(
        name = "delete-webhook",
        summary = "Delete a webhook with its pending deliveries and its log",
        page = "/webhooks/{id}/delete",
        api = "DELETE /api/webhooks/{id}",
        status = HttpStatus.NO_CONTENT,
        may = "delete",
        notice = "webhooks.deleted",
        back = "/webhooks")
@Irreversible("confirm.delete-webhook")
class DeleteWebhook implements ButtonCommand<Webhook, None> {

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final AuditLog auditLog;

    DeleteWebhook(Webhooks webhooks, WebhookTable table, AuditLog auditLog) {
        this.webhooks = webhooks;
        this.table = table;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission();
    }

    @Override
    public None execute(Webhook webhook) {
        table.delete(webhook.id());
        auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_DELETED));
        return None.NONE;
    }
}
