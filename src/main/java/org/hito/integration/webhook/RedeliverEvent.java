package org.hito.integration.webhook;

import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;

/** Queues one event for delivery to a webhook again, whatever the earlier result. */
@CommandRoute(
        name = "redeliver-event",
        summary = "Send one delivery of a webhook again",
        page = "/webhooks/{id}/deliveries/{delivery}/redeliver",
        notice = "webhooks.redelivered")
class RedeliverEvent
        implements ButtonCommand<RedeliverEvent.Subject, WebhookDelivery>, SubjectLoader<RedeliverEvent.Subject> {

    private static final String NOT_FOUND = "problem.webhook-delivery-not-found";

    public record Subject(Webhook webhook, UUID delivery) {}

    private final Webhooks webhooks;
    private final WebhookDeliveryTable deliveries;
    private final AuditLog auditLog;

    RedeliverEvent(Webhooks webhooks, WebhookDeliveryTable deliveries, AuditLog auditLog) {
        this.webhooks = webhooks;
        this.deliveries = deliveries;
        this.auditLog = auditLog;
    }

    @Override
    public Subject find(Target target) {
        return new Subject(webhooks.find(target), target.id("delivery", NOT_FOUND));
    }

    @Override
    public String page(Subject subject) {
        return subject.webhook().page();
    }

    @Override
    public Permission permission(Subject subject) {
        return webhooks.permission();
    }

    @Override
    public WebhookDelivery execute(Subject subject) {
        WebhookDelivery delivery = deliveries
                .restart(subject.webhook().id(), subject.delivery())
                .orElseThrow(() -> new NotFound(NOT_FOUND));
        auditLog.record(subject.webhook()
                .auditEntry(IntegrationAuditEvents.WEBHOOK_REDELIVERED)
                .with("count", 1));
        return delivery;
    }
}
