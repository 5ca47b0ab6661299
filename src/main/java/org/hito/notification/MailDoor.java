package org.hito.notification;

import java.util.List;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.SendFailed;

/** Where mails leave. There is none where no mail server is named; nothing is written then. */
interface MailDoor {

    /** Returns when the server has accepted the mail, and throws {@link SendFailed} otherwise. */
    void send(Mail mail, Addressee reader, List<Attachment> attachments);

    /** What the administrator reads about it. */
    String name();

    /** Whether people read here what was sent, as there is nowhere else. */
    default boolean shows() {
        return false;
    }
}
