package org.hito.notification.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.time.Clock;
import org.hito.platform.MovableClock;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration;
import org.springframework.boot.mail.autoconfigure.MailSenderValidatorAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Builds the sender from settings, as the application does, for a server on loopback. */
public final class Senders {

    private Senders() {}

    public static ApplicationContextRunner to(int port) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        SslAutoConfiguration.class,
                        MailSenderAutoConfiguration.class,
                        MailSenderValidatorAutoConfiguration.class))
                .withUserConfiguration(SmtpConfiguration.class)
                .withBean(Clock.class, MovableClock::new)
                .withPropertyValues("spring.mail.host=127.0.0.1", "spring.mail.port=" + port);
    }

    static void send(ApplicationContext context) throws MessagingException {
        SmtpSender sender = context.getBean(SmtpSender.class);
        MimeMessage message = sender.newMessage();
        message.setFrom("hito@test.example");
        message.setRecipients(MimeMessage.RecipientType.TO, "ana@test.example");
        message.setText("Hola");
        message.saveChanges();
        try (SmtpSender.Connection connection = sender.newConnection()) {
            connection.send(message);
        }
    }

    static SendFailed assertFails(ApplicationContext context, FailureReason reason) {
        SendFailed failure = catchThrowableOfType(SendFailed.class, () -> send(context));
        assertThat(failure).as("a failure").isNotNull();
        assertThat(failure.reason()).as(failure.detail()).isEqualTo(reason);
        return failure;
    }
}
