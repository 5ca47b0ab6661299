package org.hito.notification;

import java.util.List;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.SendFailed;

/** Delivers mails. If no mail server is configured, there is no such bean and no mail is written. */
interface MailTransport {

    /** Returns when the server has accepted the mail, and throws {@link SendFailed} otherwise. */
    void send(Mail mail, Addressee reader, List<Attachment> attachments);

    /** Begins a series of mails. The server is not contacted before the first one. */
    default Batch openBatch() {
        return this::send;
    }

    /** A series of mails that share one connection and one sign-in. */
    interface Batch extends AutoCloseable {

        /** Behaves like {@link MailTransport#send}. */
        void send(Mail mail, Addressee reader, List<Attachment> attachments);

        @Override
        default void close() {}
    }

    /** The name shown to administrators. */
    String name();

    /** Whether sent mails are shown on a page instead of being delivered. */
    default boolean displaysOnly() {
        return false;
    }
}
