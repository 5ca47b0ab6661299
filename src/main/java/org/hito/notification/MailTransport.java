package org.hito.notification;

import java.util.List;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.SendFailed;

/** Delivers mails. If no mail server is configured, there is no such bean and no mail is written. */
interface MailTransport {

    /** Returns when the server has accepted the mail, and throws {@link SendFailed} otherwise. */
    void send(Mail mail, Addressee reader, List<Attachment> attachments);

    /** The name shown to administrators. */
    String name();

    /** Whether sent mails are shown on a page instead of being delivered. */
    default boolean displaysOnly() {
        return false;
    }
}
