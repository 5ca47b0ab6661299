package org.hito.integration.webhook;

import org.hito.audit.AuditLog;
import org.hito.audit.MessageHold;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends a test message at once, even to a paused webhook, and waits for the result. */
@CommandRoute(
        name = "send-test-event",
        summary = "Send a test event to a webhook and return the result",
        page = "/webhooks/{id}/test",
        may = "test",
        notice = "webhooks.test.delivered",
        transactional = false)
class SendTestEvent implements ButtonCommand<Webhook, WebhookDelivery> {

    private final Webhooks webhooks;
    private final WebhookMessages messages;
    private final WebhookClient client;
    private final WebhookDeliveryQueue queue;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final MessageHold hold;
    private final WebhookCipher cipher;

    SendTestEvent(
            Webhooks webhooks,
            WebhookMessages messages,
            WebhookClient client,
            WebhookDeliveryQueue queue,
            AuditLog auditLog,
            TransactionTemplate transaction,
            MessageHold hold,
            WebhookCipher cipher) {
        this.webhooks = webhooks;
        this.messages = messages;
        this.client = client;
        this.queue = queue;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.hold = hold;
        this.cipher = cipher;
    }

    @Override
    public Permission permission(Webhook webhook) {
        return webhooks.permission()
                .and(hold.permissionToSend())
                .unless(!cipher.canRead(webhook), () -> StateConflict.harmless("problem.webhook-key"));
    }

    @Override
    public WebhookDelivery execute(Webhook webhook) {
        WebhookMessages.Message message = messages.test(webhook);
        WebhookAttempt webhookAttempt = client.post(webhook, message.id(), message.body());
        return transaction.execute(status -> {
            WebhookDelivery delivery =
                    queue.recordTest(webhooks.lock(Target.of(webhook.id())), message, webhookAttempt);
            auditLog.record(webhook.auditEntry(IntegrationAuditEvents.WEBHOOK_TESTED));
            return delivery;
        });
    }

    @Override
    public Redirect redirect(Webhook webhook, WebhookDelivery result, Redirect standard) {
        return result.failure() == null ? standard : standard.notice("DeliveryFailure." + result.failure(), "bad");
    }
}
