package org.hito.notification;

import java.util.List;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the record type and audit events of outgoing mail. */
@Component
class MailRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("mail", "notification_mail")
                .notCompared("outgoing mail", "It is a queue, and is deleted after its retention period.")
                .events(
                        NotificationAuditEvents.ALL_RETRIED,
                        NotificationAuditEvents.RETRIED,
                        NotificationAuditEvents.TEST_FAILED,
                        NotificationAuditEvents.TEST_SENT)
                .address("/mail-queue/{id}")
                .titledBy("subject"));
    }
}
