package org.hito.notification;

import jakarta.activation.DataHandler;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.ContentDisposition;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.ParameterList;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.MailErrorText;
import org.hito.notification.smtp.SendFailed;
import org.hito.notification.smtp.SmtpSender;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.print.WordSymbols;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Sends mail by SMTP, as configured in {@code spring.mail.*}. */
@Component
@ConditionalOnProperty("spring.mail.host")
class SmtpMailTransport implements MailTransport {

    private static final String UTF_8 = StandardCharsets.UTF_8.name();

    private final SmtpSender sender;
    private final NotificationSettings settings;
    private final PublicUrl publicUrl;
    private final CommunityProfile community;
    private final String name;

    SmtpMailTransport(
            SmtpSender sender,
            NotificationSettings settings,
            PublicUrl publicUrl,
            CommunityProfile community,
            @Value("${spring.mail.host}") String host,
            @Value("${spring.mail.port:25}") String port) {
        this.sender = sender;
        this.settings = settings;
        this.publicUrl = publicUrl;
        this.community = community;
        this.name = host + ":" + port;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void send(Mail mail, Addressee reader, List<Attachment> attachments) {
        try (Batch batch = openBatch()) {
            batch.send(mail, reader, attachments);
        }
    }

    @Override
    public Batch openBatch() {
        SmtpSender.Connection connection = sender.newConnection();
        return new Batch() {
            @Override
            public void send(Mail mail, Addressee reader, List<Attachment> attachments) {
                try {
                    connection.send(message(mail, reader, attachments));
                } catch (MessagingException | UnsupportedEncodingException e) {
                    throw new SendFailed(FailureReason.MESSAGE_REJECTED, MailErrorText.cause(e));
                }
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    private InternetAddress from() throws UnsupportedEncodingException {
        try {
            InternetAddress from = new InternetAddress(settings.from());
            // A parsed name is written to the header unencoded unless it is set again.
            from.setPersonal(Objects.requireNonNullElse(from.getPersonal(), community.name()), UTF_8);
            return from;
        } catch (AddressException e) {
            throw new SendFailed(FailureReason.SENDER_REJECTED, "hito.mail.from: " + MailErrorText.cause(e));
        }
    }

    private MimeMessage message(Mail mail, Addressee reader, List<Attachment> attachments)
            throws MessagingException, UnsupportedEncodingException {
        InternetAddress from = from();
        MimeMessage message = sender.newMessage();
        message.setFrom(from);
        message.setRecipient(
                MimeMessage.RecipientType.TO, new InternetAddress(reader.email(), reader.displayName(), UTF_8));
        message.setSubject(WordSymbols.toStandard(mail.subject()), UTF_8);
        message.setSentDate(Date.from(mail.at()));
        message.setHeader("Content-Language", mail.language());
        message.setHeader("Auto-Submitted", "auto-generated");
        if (mail.person() != null) {
            message.setHeader("List-Unsubscribe", "<" + publicUrl.of("/me/notifications") + ">");
        }
        message.setContent(content(mail, attachments));
        message.saveChanges();
        // Saving generates a Message-ID, so Hito's own is set afterwards.
        message.setHeader("Message-ID", messageId(mail, from));
        return message;
    }

    /** The Message-ID is the same for every attempt. */
    private static String messageId(Mail mail, InternetAddress from) {
        String address = from.getAddress();
        return "<" + mail.id() + "@" + address.substring(address.indexOf('@') + 1) + ">";
    }

    /**
     * A single calendar entry is an alternative body, so that mail clients offer to add it. Several entries are separate
     * parts.
     */
    private MimeMultipart content(Mail mail, List<Attachment> attachments) throws MessagingException {
        MimeMultipart alternatives =
                new MimeMultipart("alternative", text(mail.plain(), "plain"), text(mail.html(), "html"));
        List<String> files = mail.calendar() == null ? List.of() : CalendarFile.split(mail.calendar());
        MimeMultipart content = alternatives;
        if (files.size() > 1 || !attachments.isEmpty()) {
            MimeBodyPart letter = new MimeBodyPart();
            letter.setContent(alternatives);
            content = new MimeMultipart("mixed", letter);
        }
        for (String file : files) {
            content.addBodyPart(calendar(file));
        }
        for (Attachment attachment : attachments) {
            content.addBodyPart(pdf(attachment));
        }
        return content;
    }

    private static MimeBodyPart pdf(Attachment attachment) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setDataHandler(new DataHandler(new ByteArrayDataSource(attachment.content(), "application/pdf")));
        // setFileName would encode the name in the JVM's default charset.
        ParameterList name = new ParameterList();
        name.set("filename", attachment.name(), UTF_8);
        part.setHeader("Content-Disposition", new ContentDisposition(MimeBodyPart.ATTACHMENT, name).toString());
        part.setHeader("Content-Type", "application/pdf");
        part.setHeader("Content-Transfer-Encoding", "base64");
        return part;
    }

    private static MimeBodyPart calendar(String file) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        String type = "text/calendar; charset=UTF-8; name=hito.ics; method=" + CalendarFile.method(file);
        // Jakarta Mail has no handler for this type and would encode a String in the JVM's default charset.
        part.setDataHandler(new DataHandler(new ByteArrayDataSource(file.getBytes(StandardCharsets.UTF_8), type)));
        return part;
    }

    private MimeBodyPart text(String text, String type) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText(WordSymbols.toStandard(text.replace(MailLinks.PLACEHOLDER, publicUrl.of(""))), UTF_8, type);
        return part;
    }
}
