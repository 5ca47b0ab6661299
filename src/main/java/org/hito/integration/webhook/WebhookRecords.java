package org.hito.integration.webhook;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the record type and audit events of webhooks. */
@Component
class WebhookRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("webhook", "integration_webhook")
                .events(
                        IntegrationAuditEvents.WEBHOOK_CREATED,
                        IntegrationAuditEvents.WEBHOOK_CHANGED,
                        IntegrationAuditEvents.WEBHOOK_GONE,
                        IntegrationAuditEvents.WEBHOOK_DELETED,
                        IntegrationAuditEvents.WEBHOOK_PAUSED,
                        IntegrationAuditEvents.WEBHOOK_RESUMED,
                        IntegrationAuditEvents.WEBHOOK_SECRET_REPLACED,
                        IntegrationAuditEvents.WEBHOOK_TESTED,
                        IntegrationAuditEvents.WEBHOOK_REDELIVERED)
                .notCompared(
                        "webhooks",
                        "Their addresses and secrets are confidential, so the log does not hold them in full.")
                .address("/webhooks/{id}")
                .titledBy("name"));
    }
}
