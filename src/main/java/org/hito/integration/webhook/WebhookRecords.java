package org.hito.integration.webhook;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the record type and audit events of webhooks. */
@Component
class WebhookRecords implements RecordDeclaration {

    static final String CREATED = "webhook.created";
    static final String CHANGED = "webhook.changed";
    static final String GONE = "webhook.gone";
    static final String DELETED = "webhook.deleted";
    static final String PAUSED = "webhook.paused";
    static final String RESUMED = "webhook.resumed";
    static final String SECRET_REPLACED = "webhook.secret-replaced";
    static final String TESTED = "webhook.tested";
    static final String REDELIVERED = "webhook.redelivered";

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("webhook", "integration_webhook")
                .events(CREATED, CHANGED, GONE, DELETED, PAUSED, RESUMED, SECRET_REPLACED, TESTED, REDELIVERED)
                .notCompared(
                        "webhooks",
                        "Their addresses and secrets are confidential, so the log does not hold them in full.")
                .address("/webhooks/{id}")
                .titledBy("name"));
    }
}
