package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.AccountMail;
import org.hito.identity.Addressee;
import org.hito.integration.event.CloudEvents;
import org.hito.integration.event.Event;
import org.hito.notification.smtp.ScriptedSmtp;
import org.hito.notification.smtp.SmtpSender;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.PublicUrl;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/** An installation with a mail server but no public address sends no links to {@code localhost}. */
@HitoTest(properties = {"spring.mail.host=127.0.0.1", "hito.mail.public-url="})
@OwnContext("has an SMTP server and no public address")
@AtDepth(Depth.CI)
class MailWithoutPublicUrlIT {

    private static ScriptedSmtp server;

    @Autowired
    NotificationFixture fixture;

    @Autowired
    AccountMail accountMail;

    @Autowired
    MailJob mailJob;

    @Autowired
    MailTable mails;

    @Autowired
    SmtpSender sender;

    @Autowired
    CommunityProfile community;

    @Autowired
    NotificationSettings settings;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) throws IOException {
        server = new ScriptedSmtp(0);
        registry.add("spring.mail.port", server::port);
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void mailWaitsAndLeavesWithTheRightLinksOnceTheAddressIsSet() throws Exception {
        UUID ana = fixture.council(1).director();
        transaction.executeWithoutResult(
                _ -> accountMail.write(ana, null, "notification.test.mail", Map.of(), "/welcome"));

        assertThat(accountMail.enabled()).isFalse();
        mailJob.run();

        assertThat(server.messages()).isEmpty();
        Mail waiting = mails.page(ana, Mail.State.WAITING, null, 1).getFirst();

        new SmtpMailTransport(sender, settings, new PublicUrl(configured("https://hito.example")), community, "", "")
                .send(waiting, new Addressee(ana, "Ana", "ana@test.example"), List.of());

        byte[] raw = server.messages().getFirst().getBytes(StandardCharsets.UTF_8);
        Multipart parts = (Multipart) new MimeMessage(null, new ByteArrayInputStream(raw)).getContent();
        for (int part = 0; part < 2; part++) {
            assertThat((String) parts.getBodyPart(part).getContent())
                    .contains("https://hito.example/welcome")
                    .doesNotContain("localhost", MailLinks.PLACEHOLDER);
        }
    }

    @Test
    void theAdministratorIsTold() {
        for (String page : List.of("/", "/mail-queue", "/setup-warnings")) {
            assertThat(Answer.of(mvc, 200, get(page).with(as.visitor("admin")))).contains(PublicUrl.SETTING);
        }
    }

    @Test
    void aUserIsPromisedNoMail() {
        assertThat(Answer.of(mvc, 200, get("/me/notifications").with(as.visitor("admin"))))
                .contains("aún no envía correos")
                .doesNotContain("Se envían a");
    }

    @Test
    void anExplicitLocalhostIsRespected() {
        MockEnvironment environment = configured("http://localhost:8080");
        MailLinks links = new MailLinks(new PublicUrl(environment));

        assertThat(new PublicUrl(environment).mailWaits()).isFalse();
        assertThat(links.of("/")).isEqualTo("http://localhost:8080/");
    }

    @Test
    void aResponseLinksToTheAddressThatItsReaderUsed() {
        UUID director = fixture.council(1).director();

        assertThat(Answer.of(
                        mvc, 200, get("https://hito.example:8443/api/tables").with(as.person(director))))
                .contains("https://hito.example:8443/api/tables/")
                .doesNotContain("localhost");
    }

    @Test
    void anEventHasOnlyPaths(@Autowired CloudEvents events) {
        Event event = new Event(1, UUID.randomUUID(), "hito.test", Instant.EPOCH, Map.of(), "/projects/1");

        assertThat(events.json(event)).contains("\"url\":\"/projects/1\"").doesNotContain("localhost");
    }

    private static MockEnvironment configured(String url) {
        return new MockEnvironment()
                .withProperty("spring.mail.host", "127.0.0.1")
                .withProperty(PublicUrl.SETTING, url);
    }
}
