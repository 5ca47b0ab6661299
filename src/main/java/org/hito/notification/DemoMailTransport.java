package org.hito.notification;

import java.util.List;
import org.hito.identity.Addressee;
import org.hito.identity.DemoProfile;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** The mail transport in demo mode without a mail server. Mails are stored as sent, and a page shows them. */
@Component
@Profile(DemoProfile.NAME)
@ConditionalOnProperty(name = "spring.mail.host", havingValue = "none", matchIfMissing = true)
class DemoMailTransport implements MailTransport {

    @Override
    public void send(Mail mail, Addressee reader, List<Attachment> attachments) {
        // Nothing to do: the demo page shows the stored mail.
    }

    @Override
    public boolean displaysOnly() {
        return true;
    }

    @Override
    public String name() {
        return "demo";
    }
}
