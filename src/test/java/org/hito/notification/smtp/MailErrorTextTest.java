package org.hito.notification.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class MailErrorTextTest {

    @Test
    void aServerReplyIsShownAlone() {
        assertThat(MailErrorText.cause(new AuthenticationFailedException("454 4.7.0 Too many login attempts\n")))
                .isEqualTo("454 4.7.0 Too many login attempts");
    }

    @Test
    void anotherFailureNamesItsRootCause() {
        assertThat(MailErrorText.cause(
                        new MessagingException("No connection", new UnknownHostException("mail.example"))))
                .isEqualTo("UnknownHostException: mail.example");
    }
}
