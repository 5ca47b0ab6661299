package org.hito.notification.smtp;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.hito.notification.smtp.SmtpErrorClassifier.Command;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.StringUtils;

/** Sends each message over its own connection to the server that {@code spring.mail.*} configures. */
public final class SmtpSender {

    private static final Logger LOG = LoggerFactory.getLogger(SmtpSender.class);

    private final JavaMailSenderImpl server;
    private final @Nullable AccessTokens tokens;

    /** @param tokens null unless Hito signs in with OAuth 2.0 */
    SmtpSender(JavaMailSenderImpl server, @Nullable AccessTokens tokens) {
        this.server = server;
        this.tokens = tokens;
    }

    static String protocol(JavaMailSenderImpl server) {
        String protocol = server.getProtocol();
        return protocol == null || protocol.isEmpty() ? JavaMailSenderImpl.DEFAULT_PROTOCOL : protocol;
    }

    public MimeMessage newMessage() {
        return new MimeMessage(server.getSession());
    }

    /**
     * Returns when the server has accepted the message. The message is sent with the headers that it has.
     *
     * @throws SendFailed otherwise
     */
    public void send(MimeMessage message) {
        Transport transport = connect();
        try {
            transport.sendMessage(message, message.getAllRecipients());
        } catch (MessagingException e) {
            throw new SendFailed(sendFailure(e), MailErrorText.cause(e));
        } finally {
            close(transport);
        }
    }

    private Transport connect() {
        String user = StringUtils.hasLength(server.getUsername()) ? server.getUsername() : null;
        String secret = tokens == null ? server.getPassword() : tokens.current();
        try {
            Transport transport = server.getSession().getTransport(protocol(server));
            // Empty settings mean no sign-in.
            transport.connect(
                    server.getHost(), server.getPort(), user, user == null && "".equals(secret) ? null : secret);
            return transport;
        } catch (AuthenticationFailedException e) {
            if (tokens == null) {
                throw new SendFailed(FailureReason.PASSWORD_REJECTED, MailErrorText.cause(e));
            }
            tokens.discard();
            throw new SendFailed(FailureReason.OAUTH2_REJECTED, MailErrorText.cause(e));
        } catch (MessagingException e) {
            throw new SendFailed(connectFailure(e), MailErrorText.cause(e));
        }
    }

    private static FailureReason connectFailure(MessagingException failure) {
        if (causes(failure)
                .anyMatch(it -> it instanceof CertificateException || it instanceof SSLPeerUnverifiedException)) {
            return FailureReason.CERTIFICATE;
        }
        if (causes(failure).anyMatch(SSLException.class::isInstance)) {
            return FailureReason.TLS_FAILED;
        }
        // Jakarta Mail has no exception type for this case.
        return String.valueOf(failure.getMessage()).startsWith("STARTTLS is required")
                ? FailureReason.TLS_NOT_OFFERED
                : FailureReason.UNREACHABLE;
    }

    private static FailureReason sendFailure(MessagingException failure) {
        for (Throwable cause : causes(failure).toList()) {
            String reply = String.valueOf(cause.getMessage());
            if (cause instanceof SMTPAddressFailedException recipient) {
                return SmtpErrorClassifier.reason(Command.RCPT_TO, recipient.getReturnCode(), reply);
            }
            if (cause instanceof SMTPSendFailedException other) {
                Command command =
                        String.valueOf(other.getCommand()).startsWith("MAIL FROM") ? Command.MAIL_FROM : Command.DATA;
                return SmtpErrorClassifier.reason(command, other.getReturnCode(), reply);
            }
        }
        return FailureReason.DEFERRED;
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    /** The server has already accepted or rejected the message, so a failed QUIT changes nothing. */
    private static void close(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            LOG.debug("The mail server did not close the connection properly: {}", MailErrorText.cause(e));
        }
    }
}
