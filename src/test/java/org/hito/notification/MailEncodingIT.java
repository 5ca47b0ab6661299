package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import jakarta.mail.Multipart;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.hito.identity.Addressee;
import org.hito.notification.smtp.FailureReason;
import org.hito.notification.smtp.ScriptedSmtp;
import org.hito.notification.smtp.SendFailed;
import org.hito.notification.smtp.Senders;
import org.hito.notification.smtp.SmtpSender;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.PublicUrl;
import org.hito.testing.AtDepth;
import org.hito.testing.ChildJvm;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

/** Every part of a mail keeps its accents, whatever the default charset of the JVM is. */
@AtDepth(Depth.CI)
class MailEncodingIT {

    private static final String TEXT = "Sesión de Ñandú, 5 €";
    private static final String WORD_TICK = "\uF0FC";

    @Test
    void accentsSurviveAnAsciiDefaultCharset() throws Exception {
        try (ScriptedSmtp server = new ScriptedSmtp(0);
                ChildJvm child = ChildJvm.start(
                        List.of("-Dfile.encoding=US-ASCII", "-XX:TieredStopAtLevel=1"),
                        Sender.class,
                        String.valueOf(server.port()))) {
            assertThat(child.awaitEnd()).contains("sent with US-ASCII");

            String raw = server.messages().get(0);
            assertThat(raw).isASCII();
            MimeMessage mail = new MimeMessage(null, new ByteArrayInputStream(raw.getBytes(StandardCharsets.UTF_8)));
            assertThat(mail.getSubject()).isEqualTo(TEXT + "✓");
            assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal()).isEqualTo("Cámara");
            assertThat(((InternetAddress) mail.getAllRecipients()[0]).getPersonal())
                    .isEqualTo("Íñigo");
            Multipart parts = (Multipart) mail.getContent();
            assertThat(parts.getCount()).isEqualTo(3);
            assertThat((String) parts.getBodyPart(0).getContent()).contains(TEXT + "✓");
            assertThat(parts.getBodyPart(2).getContentType()).contains("text/calendar", "UTF-8", "method=REQUEST");
            for (int i = 0; i < 3; i++) {
                assertThat(new String(parts.getBodyPart(i).getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .contains("Sesión de Ñandú", "5 €");
            }
        }
    }

    @Test
    void aMalformedSenderAddressIsAFaultOfTheSender() throws Exception {
        try (ScriptedSmtp server = new ScriptedSmtp(0)) {
            Senders.to(server.port())
                    .run(context -> assertThatExceptionOfType(SendFailed.class)
                            .isThrownBy(() -> send(context.getBean(SmtpSender.class), "Hito <hito@test.example"))
                            .extracting(SendFailed::reason)
                            .isEqualTo(FailureReason.SENDER_REJECTED));
        }
    }

    private static void send(SmtpSender sender, String from) {
        Instant now = Instant.parse("2027-03-12T15:00:00Z");
        String url = "https://hito.example";
        CalendarEntry.Party party = new CalendarEntry.Party("Íñigo", "inigo@test.example");
        String calendar = CalendarFile.invitation(
                new CalendarEntry("1@hito", 0, TEXT, TEXT, TEXT, now, now.plusSeconds(3600), now, url, false, party),
                party);
        UUID id = UUID.randomUUID();
        Mail mail = new Mail(
                id,
                id,
                null,
                null,
                "ANY",
                "es",
                TEXT + WORD_TICK,
                TEXT + WORD_TICK,
                TEXT + WORD_TICK,
                calendar,
                now,
                Mail.State.WAITING,
                1,
                now,
                null,
                null);
        NotificationSettings settings =
                new NotificationSettings(url, from, LocalTime.NOON, 1, Duration.ZERO, false, Duration.ZERO);
        new SmtpMailTransport(
                        sender,
                        settings,
                        new PublicUrl(new MockEnvironment()),
                        new CommunityProfile("Comunidad", ZoneOffset.UTC),
                        "",
                        "")
                .send(mail, new Addressee(id, party.name(), party.address()), List.of());
    }

    /** Runs in a JVM of its own, because the default charset is fixed at startup. */
    static final class Sender {

        private Sender() {}

        public static void main(String[] args) {
            Senders.to(Integer.parseInt(args[0]))
                    .run(context -> send(context.getBean(SmtpSender.class), "Cámara <hito@test.example>"));
            System.out.println("sent with " + Charset.defaultCharset());
        }
    }
}
