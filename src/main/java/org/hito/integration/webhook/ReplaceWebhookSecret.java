package org.hito.integration.webhook;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.platform.Permission;

/** Replaces the signing secret at once. Retries cover the time until the receiver has the new one. */
@CommandRoute(
        name = "replace-webhook-secret",
        summary = "Replace the signing secret of a webhook",
        page = "/webhooks/{id}/secret",
        may = "replace-secret",
        customPage = true)
@Irreversible("confirm.replace-webhook-secret")
public class ReplaceWebhookSecret implements ButtonCommand<Webhook, WebhookSecret> {

    private final Webhooks webhooks;
    private final WebhookTable table;
    private final AuditLog auditLog;
    private final WebhookCipher cipher;

    ReplaceWebhookSecret(Webhooks webhooks, WebhookTable table, AuditLog auditLog, WebhookCipher cipher) {
        this.webhooks = webhooks;
        this.table = table;
        this.auditLog = auditLog;
        this.cipher = cipher;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission();
    }

    @Override
    public WebhookSecret execute(Webhook webhook) {
        WebhookSecret secret = WebhookSecret.generate(webhook.id());
        table.setSecret(webhook.id(), cipher.encrypt(webhook.id(), secret.secret()));
        auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_SECRET_REPLACED));
        return secret;
    }
}
