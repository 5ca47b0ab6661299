package org.hito.integration.webhook;

/** The permanent names of this module's audit events. */
final class IntegrationAuditEvents {

    static final String WEBHOOK_CHANGED = "webhook.changed";
    static final String WEBHOOK_CREATED = "webhook.created";
    static final String WEBHOOK_DELETED = "webhook.deleted";
    static final String WEBHOOK_GONE = "webhook.gone";
    static final String WEBHOOK_PAUSED = "webhook.paused";
    static final String WEBHOOK_REDELIVERED = "webhook.redelivered";
    static final String WEBHOOK_RESUMED = "webhook.resumed";
    static final String WEBHOOK_SECRET_REPLACED = "webhook.secret-replaced";
    static final String WEBHOOK_TESTED = "webhook.tested";

    private IntegrationAuditEvents() {}
}
