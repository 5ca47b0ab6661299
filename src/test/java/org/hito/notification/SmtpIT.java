package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.net.ServerSocket;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.hito.audit.CheckpointMade;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.signing.MinutesSignatureRequest;
import org.hito.council.minutes.signing.SignMinutes;
import org.hito.council.minutes.writtenvote.DraftWrittenVoteMinutes;
import org.hito.council.minutes.writtenvote.WrittenVoteMinutesRequest;
import org.hito.council.session.AttendanceMode;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionOfTask;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.SessionTextRequest;
import org.hito.council.session.agenda.NewMatter;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.convening.ConveneSession;
import org.hito.council.session.proceedings.CloseSession;
import org.hito.notification.NotificationFixture.Council;
import org.hito.notification.NotificationFixture.SubmittedMilestone;
import org.hito.notification.smtp.ScriptedSmtp;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/** Checks with a real SMTP server that each mail arrives exactly once, despite failures on the way. */
@HitoTest(
        properties = {
            "hito.mail.from=avisos@hito.example",
            "hito.mail.public-url=https://hito.example",
            "spring.mail.host=127.0.0.1",
            "spring.mail.username=hito",
            "spring.mail.password=secret"
        })
@ExtendWith(OutputCaptureExtension.class)
@OwnContext("sends to an SMTP server")
@AtDepth(Depth.CI)
class SmtpIT {

    private static final int PORT = freePort();

    @Autowired
    NotificationFixture fixture;

    @Autowired
    MailJob mailJob;

    @Autowired
    ConveneSession convene;

    @Autowired
    SessionOfTask sessions;

    @Autowired
    TakeAttendance attendance;

    @Autowired
    Commands commands;

    @Autowired
    MinutesList minutesList;

    @Autowired
    OutboxProcessor outboxProcessor;

    @Autowired
    MailDispatcher mailDispatcher;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MailTable mails;

    @Autowired
    MailRenderer mailRenderer;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    ObjectProvider<MailTransport> mailTransport;

    @Autowired
    MinutesPdf minutesPdf;

    @Autowired
    AutowireCapableBeanFactory beans;

    private Optional<GreenMail> server = Optional.empty();

    @DynamicPropertySource
    static void port(DynamicPropertyRegistry registry) {
        registry.add("spring.mail.port", () -> PORT);
    }

    @BeforeEach
    void begin() {
        jdbc.update("DELETE FROM notification_outbox");
        jdbc.update("DELETE FROM notification_mail");
        jdbc.update("DELETE FROM notification_pause");
        clock.moveTo(clock.instant());
    }

    @AfterEach
    void stop() {
        server.ifPresent(GreenMail::stop);
        mails.page(null, null, null, 1_000).forEach(ReadableMail::check);
    }

    @Test
    void mailHasTextAndHtmlPartsThatLinkToTheRound() throws Exception {
        GreenMail smtp = started();
        Council council = fixture.council(1);
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1 Añoranza");
        mailJob.run();

        MimeMessage mail = only(smtp, council.members().get(0));
        UUID id = jdbc.queryForObject("SELECT id FROM notification_mail", UUID.class);
        String link = "https://hito.example/rounds/" + fixture.round(submitted).id();
        assertThat(mail.getMessageID()).isEqualTo("<" + id + "@hito.example>");
        assertThat(mail.getSubject()).isEqualTo("Votación abierta: M1 Añoranza");
        assertThat(mail.getFrom()[0].toString()).contains("avisos@hito.example");
        assertThat(mail.getHeader("Auto-Submitted")).containsExactly("auto-generated");
        assertThat(mail.getContentType()).startsWith("multipart/alternative");
        MimeMultipart parts = (MimeMultipart) mail.getContent();
        assertThat(parts.getBodyPart(0).getContentType())
                .startsWith("text/plain")
                .containsIgnoringCase("utf-8");
        assertThat((String) parts.getBodyPart(0).getContent()).contains("Ñandú", link);
        assertThat(parts.getBodyPart(1).getContentType()).startsWith("text/html");
        assertThat((String) parts.getBodyPart(1).getContent()).contains("Ñandú", "href=\"" + link + "\"");
        assertThat(jdbc.queryForObject("SELECT state FROM notification_mail", String.class))
                .isEqualTo("SENT");
    }

    @Test
    void externalAuditorIsMailedACheckpointHashOnceADay() {
        GreenMail smtp = started();
        CheckpointMails outside = new CheckpointMails(
                mails,
                mailRenderer,
                calendar,
                clock,
                mailTransport,
                List.of("/mnt/copies", "https://copies.example/", "auditor@test.example"));
        outside.on(new CheckpointMade(7, clock.instant(), "ab12".repeat(16), List.of()));
        outside.on(new CheckpointMade(8, clock.instant(), "cd34".repeat(16), List.of()));
        mailJob.run();

        assertThat(recipients(smtp)).containsExactly("auditor@test.example");
        assertThat(text(smtp.getReceivedMessages()[0])).contains("ab12".repeat(16), "hito.checkpoints.copies");
        clock.advance(Duration.ofDays(1));
        outside.on(new CheckpointMade(9, clock.instant(), "ef56".repeat(16), List.of()));
        mailJob.run();
        assertThat(recipients(smtp)).hasSize(2);
    }

    @Test
    void severalNodesSendEachMailOnce() throws Exception {
        GreenMail smtp = started();
        Council council = fixture.council(7);
        for (int i = 0; i < 4; i++) {
            fixture.submitMilestone(council, "M" + i);
        }
        ExecutorService nodes = Executors.newFixedThreadPool(4);
        List<Future<?>> done = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            done.add(nodes.submit(() -> {
                outboxProcessor.processAll();
                mailDispatcher.sendDue();
            }));
        }
        for (Future<?> one : done) {
            one.get();
        }
        nodes.shutdown();
        mailJob.run();

        assertThat(ids(smtp)).hasSize(28).doesNotHaveDuplicates();
    }

    @Test
    void mailsWaitWhileTheServerIsDownAndTheApplicationStaysHealthy(CapturedOutput output) throws Exception {
        Council council = fixture.council(3);
        fixture.submitMilestone(council, "M1");
        mailJob.run();
        clock.advance(Duration.ofMinutes(10));
        mailJob.run();

        assertThat(jdbc.queryForList("SELECT state FROM notification_mail", String.class))
                .containsExactly("WAITING", "WAITING", "WAITING");
        mvc.perform(get("/actuator/health")).andExpect(status().isOk());
        assertThat(output).contains("The mail server is not accepting mail").doesNotContain("@test.example");

        GreenMail smtp = started();
        clock.advance(Duration.ofHours(2));
        mailJob.run();
        assertThat(ids(smtp)).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void dueMailsShareOneSignInAndAnEmptyQueueNeedsNone() throws Exception {
        fixture.submitMilestone(fixture.council(3), "M1");
        try (ScriptedSmtp smtp = new ScriptedSmtp(PORT)) {
            mailJob.run();
            mailJob.run();
            assertThat(smtp.messages()).hasSize(3);
            assertThat(smtp.signIns()).isOne();
        }
    }

    @Test
    void aServerThatHangsUpBetweenMailsGetsEachOnce() throws Exception {
        fixture.submitMilestone(fixture.council(3), "M1");
        try (ScriptedSmtp smtp = new ScriptedSmtp(PORT).replying("NOOP", ScriptedSmtp.HANG_UP)) {
            mailJob.run();
            assertThat(smtp.messages()).hasSize(3).doesNotHaveDuplicates();
            assertThat(smtp.signIns()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "greeting, 421 4.7.0 Try again later, SERVER_BUSY, is busy",
        "AUTH, 454 4.7.0 Too many login attempts, SERVER_BUSY, is busy",
        "AUTH, 535 5.7.8 Username and Password not accepted, PASSWORD_REJECTED, rejected the username or password",
        "AUTH, '', UNREACHABLE, could not connect",
        "MAIL, '', SERVER_BUSY, is busy"
    })
    void aPauseIsExplainedToTheAdministrator(String command, String reply, String reason, String explanation)
            throws Exception {
        fixture.submitMilestone(fixture.council(3), "M1");
        try (ScriptedSmtp smtp = new ScriptedSmtp(PORT).replying(command, reply)) {
            mailJob.run();
            mailJob.run();
        }
        assertThat(tries()).containsExactlyInAnyOrder(1, 0, 0);
        mvc.perform(get("/api/mail-queue").with(as.person("admin")))
                .andExpect(jsonPath("$.pauseReason").value(reason))
                .andExpect(jsonPath("$.pausedUntil").isNotEmpty());
        assertThat(queuePage()).contains("Sending is paused", explanation, reply);
        clock.advance(Duration.ofMinutes(16));
        assertThat(startPage("admin")).contains("el envío falla: 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"454 4.7.0 Too many login attempts", "535 5.7.8 Username and Password not accepted"})
    void allInstancesTogetherSignInOnceAfterEachGrowingPause(String reply) throws Exception {
        List<MailDispatcher> instances = List.of(mailDispatcher, beans.createBean(MailDispatcher.class));
        fixture.submitMilestone(fixture.council(3), "M1");
        try (ScriptedSmtp smtp = new ScriptedSmtp(PORT).replying("AUTH", reply)) {
            mailJob.run();
            int signIns = 1;
            for (int seconds : List.of(30, 60, 120, 240, 480, 900, 900)) {
                clock.advance(Duration.ofSeconds(seconds - 1));
                instances.forEach(MailDispatcher::sendDue);
                assertThat(smtp.signIns()).isEqualTo(signIns);
                clock.advance(Duration.ofSeconds(1));
                instances.parallelStream().forEach(MailDispatcher::sendDue);
                assertThat(smtp.signIns()).isEqualTo(++signIns);
            }
            smtp.replying("AUTH", "235 accepted");
            clock.advance(Duration.ofMinutes(15));
            mailDispatcher.sendDue();
            assertThat(smtp.messages()).hasSize(3);
        }
        assertThat(queuePage()).doesNotContain("Sending is paused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "test"})
    void aRetryOrASuccessfulTestMailCutsThePauseShort(String action) throws Exception {
        fixture.submitMilestone(fixture.council(3), "M1");
        mailJob.run();
        started();
        mailJob.run();
        assertThat(state()).isEqualTo("WAITING");

        mvc.perform(post("/api/mail-queue/" + action).with(as.person(fixture.person("administrator", "ADMINISTRATOR"))))
                .andExpect(status().isOk());
        mailDispatcher.sendDue();

        assertThat(jdbc.queryForList("SELECT state FROM notification_mail", String.class))
                .containsExactly("SENT", "SENT", "SENT");
    }

    @ParameterizedTest
    @CsvSource({"RCPT, 450 4.2.0 greylisted", "RCPT, 554 5.7.1 Relay access denied", "., 451 4.3.2 later"})
    void aReplyAboutOneMailKeepsTheQueueAndTheConnectionGoing(String command, String reply) throws Exception {
        fixture.submitMilestone(fixture.council(3), "M1");
        try (ScriptedSmtp smtp = new ScriptedSmtp(PORT).replying(command, reply)) {
            mailJob.run();
            mailJob.run();
            assertThat(smtp.signIns()).isOne();
        }
        assertThat(tries()).containsExactly(1, 1, 1);
        assertThat(state()).isEqualTo("WAITING");
        assertThat(queuePage()).doesNotContain("Sending is paused");
    }

    @Test
    void aMailThatPausesTheQueueGivesWayToNewerOnes() {
        Council council = fixture.council(1);
        fixture.submitMilestone(council, "M1");
        mailJob.run();
        clock.advance(Duration.ofMinutes(1));
        fixture.submitMilestone(council, "M2");
        mailJob.run();
        assertThat(tries()).containsExactly(1, 1);
    }

    @Test
    void mailToARejectedRecipientIsMarkedRefused() throws Exception {
        Council council = fixture.council(1);
        fixture.submitMilestone(council, "M1");
        try (ScriptedSmtp stubborn =
                new ScriptedSmtp(PORT).replying("RCPT", "550 5.1.1 <member@test.example> unknown")) {
            mailJob.run();
            assertThat(stubborn.messages()).isEmpty();
        }
        assertThat(jdbc.queryForObject("SELECT state FROM notification_mail", String.class))
                .isEqualTo("REFUSED");
        assertThat(jdbc.queryForObject("SELECT last_error FROM notification_mail", String.class))
                .contains("550")
                .doesNotContain("@test.example");
    }

    @Test
    void permanentlyRejectedMessageIsReportedToTheAdministrator() throws Exception {
        Council council = fixture.council(1);
        fixture.submitMilestone(council, "M1");
        try (ScriptedSmtp stubborn =
                new ScriptedSmtp(PORT).replying(ScriptedSmtp.END_OF_DATA, "554 5.7.1 looks like spam")) {
            mailJob.run();
            clock.advance(Duration.ofHours(2));
            mailJob.run();
            assertThat(stubborn.messages()).as("sent once and no more").hasSize(1);
        }
        assertThat(state()).isEqualTo("REFUSED");
        assertThat(startPage("admin")).contains("/mail-queue?state=REFUSED");
        assertThat(startPage("director")).doesNotContain("/mail-queue?state=REFUSED");
    }

    @Test
    void temporaryFailureIsRetriedWithBackoffAndEventuallyAbandoned() throws Exception {
        Council council = fixture.council(1);
        fixture.submitMilestone(council, "M1");
        try (ScriptedSmtp busy = new ScriptedSmtp(PORT).replying(ScriptedSmtp.END_OF_DATA, "451 4.3.2 later")) {
            mailJob.run();
            Duration first = pause();
            clock.advance(first);
            mailJob.run();
            assertThat(busy.messages()).hasSize(2);
            assertThat(pause()).isGreaterThan(first);
            assertThat(state()).isEqualTo("WAITING");

            clock.advance(Duration.ofDays(6));
            mailJob.run();
        }
        assertThat(state()).isEqualTo("REFUSED");
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 530 5.7.0 Must issue a STARTTLS command first",
        "MAIL, 550 not you",
        "RCPT, 550 5.4.5 Daily user sending limit exceeded",
        "., 554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"
    })
    void aRejectedSenderMakesAllMailWaitAndWarnsTheAdministrator(String command, String reply) throws Exception {
        fixture.submitMilestone(fixture.council(3), "M1");
        try (ScriptedSmtp rejecting = new ScriptedSmtp(PORT).replying(command, reply)) {
            mailJob.run();
            assertThat(tries()).as("the round ends at the first failure").containsExactlyInAnyOrder(1, 0, 0);
            assertThat(startPage("admin")).doesNotContain("/mail-queue?state=");

            clock.advance(Duration.ofDays(6));
            mailDispatcher.sendDue();
        }
        assertThat(jdbc.queryForList("SELECT state FROM notification_mail", String.class))
                .containsExactly("WAITING", "WAITING", "WAITING");
        assertThat(startPage("admin")).contains("/mail-queue?state=WAITING");
        assertThat(startPage("director")).doesNotContain("/mail-queue?state=");

        GreenMail smtp = started();
        clock.advance(Duration.ofHours(1));
        mailDispatcher.sendDue();
        assertThat(ids(smtp)).hasSize(3).doesNotHaveDuplicates();
        assertThat(startPage("admin")).doesNotContain("/mail-queue?state=");
    }

    @Test
    void aTestMailGoesAtOnceToTheAdministratorOrToAGivenAddress() throws Exception {
        GreenMail smtp = started();
        UUID administrator = fixture.person("administrator", "ADMINISTRATOR");
        int before = entries("notification.test-sent");

        mvc.perform(post("/api/mail-queue/test").with(as.person(administrator)))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.sent").value(true));
        assertThat(only(smtp, administrator).getSubject()).isEqualTo("Correo de prueba de Hito");
        assertThat(text(only(smtp, administrator))).contains("https://hito.example/mail-queue");

        assertThat(pageAfterTestMail("ana@test.example", "es"))
                .contains("aceptó el correo de prueba para ana@test.example");
        assertThat(recipients(smtp))
                .containsExactlyInAnyOrder(NotificationFixture.address(administrator), "ana@test.example");
        assertThat(entries("notification.test-sent")).isEqualTo(before + 2);
    }

    @Test
    void aFailedTestMailIsExplainedInBothLanguagesAndIsNotQueued() throws Exception {
        int before = entries("notification.test-failed");
        try (ScriptedSmtp rejecting = new ScriptedSmtp(PORT).replying("MAIL", "530 5.7.57 <b>sign in</b>")) {
            assertThat(pageAfterTestMail("ana@test.example", "es"))
                    .contains("no se envió", "exige autenticación", "530 5.7.57 &lt;b&gt;sign in");
            assertThat(pageAfterTestMail("ana@test.example", "en")).contains("was not sent", "requires sign-in");
        }
        mvc.perform(post("/api/mail-queue/test")
                        .contentType(MediaType.APPLICATION_JSON)
                        .content("{\"to\":\"ana@test.example\"}")
                        .header("Accept-Language", "en")
                        .with(as.person("admin")))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.sent").value(false))
                .andExpect(jsonPath("$.reason").value("UNREACHABLE"))
                .andExpect(jsonPath("$.explanation", containsString("Check spring.mail.host")))
                .andExpect(jsonPath("$.detail").isNotEmpty());

        assertThat(jdbc.queryForList("SELECT id FROM notification_mail")).isEmpty();
        assertThat(entries("notification.test-failed")).isEqualTo(before + 3);
    }

    @Test
    void aTestMailNeedsAnAdministratorAndExactlyOneAddress() throws Exception {
        GreenMail smtp = started();
        for (String person : List.of("auditor", "director", "council1")) {
            mvc.perform(post("/api/mail-queue/test").with(as.person(person))).andExpect(status().isForbidden());
            mvc.perform(post("/mail-queue/test").param("to", "ana@test.example").with(as.visitor(person)))
                    .andExpect(status().isForbidden());
        }
        mvc.perform(get("/mail-queue").with(as.visitor("auditor")))
                .andExpect(status().isOk())
                .andExpect(content().string(not(containsString("/mail-queue/test"))));
        for (String to : List.of(
                "", "ana", "a@test.example,b@test.example", "all:a@test.example;", "a@test.example\r\nBcc: b")) {
            assertThat(pageAfterTestMail(to, "en")).as(to).contains("Enter one email address", "is-invalid");
        }
        mvc.perform(post("/api/mail-queue/test").with(as.person("admin"))).andExpect(status().isBadRequest());

        assertThat(smtp.getReceivedMessages()).isEmpty();
    }

    private String pageAfterTestMail(String to, String language) throws Exception {
        RequestPostProcessor administrator = as.visitor("admin");
        mvc.perform(post("/mail-queue/test")
                        .param("to", to)
                        .header("Accept-Language", language)
                        .with(administrator))
                .andExpect(redirectedUrl("/mail-queue"));
        return mvc.perform(
                        get("/mail-queue").header("Accept-Language", language).with(administrator))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
    }

    private int entries(String event) {
        return jdbc.queryForObject("SELECT count(*) FROM audit_entry WHERE event = ?", Integer.class, event);
    }

    private List<Integer> tries() {
        return jdbc.queryForList("SELECT tries FROM notification_mail", Integer.class);
    }

    private String queuePage() {
        return Answer.of(
                mvc, 200, get("/mail-queue").header("Accept-Language", "en").with(as.visitor("admin")));
    }

    private String state() {
        return jdbc.queryForObject("SELECT state FROM notification_mail ORDER BY at LIMIT 1", String.class);
    }

    private Duration pause() {
        return Duration.between(
                clock.instant(),
                jdbc.queryForObject("SELECT next_try FROM notification_mail ORDER BY at LIMIT 1", Timestamp.class)
                        .toInstant());
    }

    private String startPage(String person) throws Exception {
        return mvc.perform(get("/").with(as.visitor(person)))
                .andReturn()
                .getResponse()
                .getContentAsString();
    }

    @Test
    void lostServerReplyResendsTheMailWithTheSameMessageId() throws Exception {
        Council council = fixture.council(1);
        fixture.submitMilestone(council, "M1");
        String first;
        try (ScriptedSmtp stubborn = new ScriptedSmtp(PORT).replying(ScriptedSmtp.END_OF_DATA, ScriptedSmtp.HANG_UP)) {
            mailJob.run();
            assertThat(stubborn.messages()).hasSize(1);
            first = stubborn.messages().get(0);
        }
        GreenMail smtp = started();
        clock.advance(Duration.ofMinutes(10));
        mailJob.run();

        String id = only(smtp, council.members().get(0)).getMessageID();
        assertThat(first).contains("Message-ID: " + id);
    }

    @Test
    void sessionInvitationWithCalendarEntryAndSignatureRequestAreEachMailedOnce() throws Exception {
        GreenMail smtp = started();
        Council council = fixture.council(3);
        UUID chair = council.members().get(0);
        UUID secretary = fixture.person("secretary", "SECRETARY");
        UUID session = fixture.as(
                chair,
                () -> convene.execute(new ConveneSession.Plan(
                        council.body(),
                        secretary,
                        clock.instant().plus(Duration.ofDays(30)),
                        60,
                        SessionMode.IN_PERSON,
                        "Sala Ñ",
                        "Por correo",
                        List.of(),
                        List.of(new NewMatter("Sede de la feria", "Se pide decidirla")))));
        mailJob.run();
        mailJob.run();

        assertThat(recipients(smtp))
                .as("all who were called, once each; the chair convened")
                .containsExactlyInAnyOrderElementsOf(addresses(
                        List.of(council.members().get(1), council.members().get(2), secretary)));
        assertThat(text(smtp.getReceivedMessages()[0]))
                .contains("method=REQUEST", "METHOD:REQUEST", "UID:" + session + "@hito", "SEQUENCE:0");
        smtp.purgeEmailFromAllMailboxes();

        Map<UUID, AttendanceMode> there = fixture.as(chair, () -> attendance.seats(sessions.get(session))).stream()
                .collect(Collectors.toMap(SessionSeat::seat, it -> AttendanceMode.IN_PERSON));
        fixture.run(secretary, () -> attendance.execute(session, there));
        fixture.run(secretary, () -> commands.run(CloseSession.class, Target.of(session), SessionTextRequest.NONE));
        UUID minutes = fixture.as(
                chair,
                () -> minutesList
                        .page(new MinutesList.Filter(council.body(), null, null), null, 1)
                        .items()
                        .get(0)
                        .id());
        fixture.run(chair, () -> commands.run(ApproveMinutes.class, Target.of(minutes)));
        mailJob.run();
        mailJob.run();

        List<String> asked = Arrays.stream(smtp.getReceivedMessages())
                .map(SmtpIT::text)
                .filter(it -> it.contains("/minutes/" + minutes))
                .toList();
        assertThat(asked)
                .as("the secretary is asked to sign; the chair just approved")
                .hasSize(1);
        assertThat(asked.get(0)).contains(NotificationFixture.address(secretary));
        assertThat(ids(smtp)).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void membersGetTheSignedMinutesAndTheTeamGetsItsExtract() throws Exception {
        GreenMail smtp = started();
        Council council = fixture.council(3);
        UUID chair = council.members().get(0);
        UUID secretary = fixture.person("secretary", "SECRETARY");
        SubmittedMilestone submitted = fixture.submitMilestone(council, "M1 Añoranza");
        fixture.approve(submitted, 0);
        fixture.approve(submitted, 1);
        String username = jdbc.queryForObject("SELECT username FROM person WHERE id = ?", String.class, secretary);
        UUID id = fixture.as(
                        chair,
                        () -> commands.run(
                                DraftWrittenVoteMinutes.class,
                                Target.of(fixture.round(submitted).id()),
                                new WrittenVoteMinutesRequest(username, null)))
                .id();
        fixture.run(chair, () -> commands.run(ApproveMinutes.class, Target.of(id)));
        sign(secretary, id);
        mailJob.run();
        smtp.purgeEmailFromAllMailboxes();

        sign(chair, id);
        mailJob.run();

        assertThat(recipients(smtp))
                .containsExactlyInAnyOrderElementsOf(addresses(List.of(
                        chair,
                        council.members().get(1),
                        council.members().get(2),
                        secretary,
                        council.director(),
                        council.professional())));
        var minutes = attachment(smtp, council.members().get(2));
        assertThat(minutes.getFileName()).startsWith("Acta núm. 1 - Consejo").endsWith(".pdf");
        assertThat(minutes.getInputStream())
                .hasBinaryContent(minutesPdf.of(minutesList.find(id).orElseThrow(), "es"));
        assertThat(MinutesPdfText.text(
                        attachment(smtp, council.director()).getInputStream().readAllBytes()))
                .contains("Extracto", "M1 Añoranza", "Aprobado con dos votos a favor.");
    }

    private void sign(UUID person, UUID minutes) {
        String password = "correct horse battery";
        jdbc.update(
                "UPDATE person SET password_hash = ? WHERE id = ?",
                new BCryptPasswordEncoder(4).encode(password),
                person);
        fixture.run(
                person,
                () -> commands.run(
                        SignMinutes.class,
                        Target.of(minutes),
                        new MinutesSignatureRequest(password, "Conforme", null)));
    }

    private static MimeBodyPart attachment(GreenMail smtp, UUID person) throws Exception {
        MimeMessage mail = smtp.getReceivedMessages()[recipients(smtp).indexOf(NotificationFixture.address(person))];
        MimeMultipart parts = (MimeMultipart) mail.getContent();
        assertThat(parts.getCount()).isEqualTo(2);
        return (MimeBodyPart) parts.getBodyPart(1);
    }

    private static List<String> recipients(GreenMail smtp) {
        return Arrays.stream(smtp.getReceivedMessages())
                .map(it -> {
                    try {
                        return ((jakarta.mail.internet.InternetAddress) it.getAllRecipients()[0]).getAddress();
                    } catch (jakarta.mail.MessagingException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .toList();
    }

    private static List<String> addresses(List<UUID> people) {
        return people.stream().map(NotificationFixture::address).toList();
    }

    /** Returns the mail's recipient and all its parts, decoded. */
    private static String text(MimeMessage mail) {
        try {
            return mail.getAllRecipients()[0] + parts(mail);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static String parts(Part part) throws Exception {
        if (part.getContent() instanceof Multipart many) {
            StringBuilder all = new StringBuilder();
            for (int i = 0; i < many.getCount(); i++) {
                all.append(parts(many.getBodyPart(i)));
            }
            return all.toString();
        }
        return part.getContentType()
                + new String(part.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    }

    private GreenMail started() {
        GreenMail smtp = new GreenMail(new ServerSetup(PORT, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        smtp.start();
        smtp.setUser("hito", "secret");
        server = Optional.of(smtp);
        return smtp;
    }

    private static MimeMessage only(GreenMail smtp, UUID person) throws Exception {
        MimeMessage[] received = smtp.getReceivedMessages();
        assertThat(received).hasSize(1);
        assertThat(received[0].getAllRecipients()[0].toString()).contains(NotificationFixture.address(person));
        return received[0];
    }

    private static List<String> ids(GreenMail smtp) {
        return Arrays.stream(smtp.getReceivedMessages())
                .map(it -> {
                    try {
                        return it.getMessageID();
                    } catch (jakarta.mail.MessagingException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .toList();
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
