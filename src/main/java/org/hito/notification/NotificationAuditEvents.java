package org.hito.notification;

/** The permanent names of this module's audit events. */
final class NotificationAuditEvents {

    static final String ALL_RETRIED = "notification.all-retried";
    static final String RETRIED = "notification.retried";
    static final String TEST_FAILED = "notification.test-failed";
    static final String TEST_SENT = "notification.test-sent";

    private NotificationAuditEvents() {}
}
