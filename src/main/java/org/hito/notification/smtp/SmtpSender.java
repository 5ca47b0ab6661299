package org.hito.notification.smtp;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.hito.notification.smtp.SmtpErrorClassifier.Command;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.StringUtils;

/** Sends messages to the server that {@code spring.mail.*} configures. */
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

    public Connection newConnection() {
        return new Connection();
    }

    /** Connects and signs in for its first message, and again only if the server has hung up. Not thread-safe. */
    public final class Connection implements AutoCloseable {

        private @Nullable Transport transport;

        private Connection() {}

        /**
         * Returns when the server has accepted the message. The message is sent with the headers that it has.
         *
         * @throws SendFailed otherwise
         */
        public void send(MimeMessage message) {
            // isConnected asks the server, and closes a connection that no longer works.
            if (transport == null || !transport.isConnected()) {
                transport = connect();
            }
            try {
                transport.sendMessage(message, message.getAllRecipients());
            } catch (MessagingException e) {
                throw new SendFailed(sendFailure(e), MailErrorText.cause(e));
            }
        }

        /** The server has already accepted or rejected every message, so a failed QUIT changes nothing. */
        @Override
        public void close() {
            if (transport == null) {
                return;
            }
            try {
                transport.close();
            } catch (MessagingException e) {
                LOG.debug("The mail server did not close the connection properly: {}", MailErrorText.cause(e));
            }
        }
    }

    private Transport connect() {
        String user = StringUtils.hasLength(server.getUsername()) ? server.getUsername() : null;
        String secret = tokens == null ? server.getPassword() : tokens.current();
        Transport transport = null;
        try {
            transport = server.getSession().getTransport(protocol(server));
            // Empty settings mean no sign-in.
            transport.connect(
                    server.getHost(), server.getPort(), user, user == null && "".equals(secret) ? null : secret);
            return transport;
        } catch (MessagingException e) {
            FailureReason reason =
                    connectFailure(e, transport instanceof SMTPTransport smtp ? smtp.getLastReturnCode() : 0);
            if (tokens != null && reason == FailureReason.OAUTH2_REJECTED) {
                tokens.discard();
            }
            throw new SendFailed(reason, MailErrorText.cause(e));
        }
    }

    /** @param code the code of the server's last reply; -1 if it hung up instead, and 0 if no reply was read */
    private FailureReason connectFailure(MessagingException failure, int code) {
        if (code / 100 == 4) {
            return FailureReason.SERVER_BUSY;
        }
        // Jakarta Mail throws this for every failure during the sign-in, even for a broken connection.
        if (failure instanceof AuthenticationFailedException) {
            if (code < 0 || (code == 0 && causes(failure).anyMatch(IOException.class::isInstance))) {
                return FailureReason.UNREACHABLE;
            }
            return tokens == null ? FailureReason.PASSWORD_REJECTED : FailureReason.OAUTH2_REJECTED;
        }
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
}
