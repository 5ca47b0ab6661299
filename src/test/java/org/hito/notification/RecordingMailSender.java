package org.hito.notification;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.SendFailed;
import org.springframework.boot.test.context.TestComponent;

/** A mail transport for tests that records what is sent and can be made to fail. */
@TestComponent
class RecordingMailSender implements MailTransport {

    record Gone(Mail mail, Addressee reader) {}

    final List<Gone> gone = new CopyOnWriteArrayList<>();
    volatile Optional<SendFailed> shut = Optional.empty();

    @Override
    public void send(Mail mail, Addressee reader, List<Attachment> attachments) {
        ReadableMail.check(mail);
        shut.ifPresent(it -> {
            throw it;
        });
        gone.add(new Gone(mail, reader));
    }

    @Override
    public String name() {
        return "test";
    }

    List<Mail> to(UUID person) {
        return gone.stream()
                .map(Gone::mail)
                .filter(it -> person.equals(it.person()))
                .toList();
    }
}
