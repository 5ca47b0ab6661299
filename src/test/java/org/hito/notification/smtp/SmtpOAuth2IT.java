package org.hito.notification.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.notification.smtp.Senders.assertFails;
import static org.hito.notification.smtp.Senders.send;

import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hito.platform.MovableClock;
import org.hito.platform.startup.StartupRefused;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** XOAUTH2 against GreenMail, with tokens from an HTTP server on loopback. */
@AtDepth(Depth.CI)
class SmtpOAuth2IT {

    private static final String MAILBOX = "hito@test.example";
    private static final String SECRET = "s3~cr+t&=";

    /** As long as the tokens of Microsoft Entra. */
    private static final String FIRST = "first." + "a".repeat(1500);

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private GreenMail smtp;
    private HttpServer tokenEndpoint;
    private GreenMailUser mailbox;
    private volatile int status;
    private volatile String response;

    @BeforeEach
    void start() throws IOException {
        ServerSetup setup = new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(Duration.ofMinutes(1).toMillis());
        smtp = new GreenMail(setup);
        smtp.start();
        mailbox = smtp.setUser(MAILBOX, MAILBOX, FIRST);
        issue(FIRST);
        tokenEndpoint = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        tokenEndpoint.createContext("/token", this::answer);
        tokenEndpoint.start();
    }

    @AfterEach
    void stop() {
        tokenEndpoint.stop(0);
        smtp.stop();
    }

    @Test
    void signsInWithATokenAndRenewsItShortlyBeforeItExpires() {
        application().withPropertyValues("spring.mail.password=left-over").run(context -> {
            MovableClock clock = context.getBean(MovableClock.class);
            clock.moveTo(clock.instant());
            send(context);
            clock.advance(Duration.ofMinutes(58));
            send(context);
            assertThat(requests)
                    .singleElement()
                    .asString()
                    .contains(
                            "POST grant_type=client_credentials",
                            "client_id=app",
                            "client_secret=s3%7Ecr%2Bt%26%3D",
                            "scope=https%3A%2F%2Foutlook.office365.com%2F.default");

            issue("second");
            mailbox.setPassword("second");
            clock.advance(Duration.ofSeconds(90));
            send(context);
        });

        assertThat(requests).hasSize(2);
        assertThat(smtp.getReceivedMessages()).hasSize(3);
    }

    @Test
    void theTokenIsNeverSentAsAPassword() throws Exception {
        try (ScriptedSmtp server = new ScriptedSmtp(0).replying("EHLO", "250-scripted\r\n250 AUTH PLAIN LOGIN")) {
            application()
                    .withPropertyValues("spring.mail.port=" + server.port())
                    .run(context -> assertFails(context, FailureReason.OAUTH2_REJECTED));

            assertThat(server.commands()).contains("plain EHLO").doesNotContain("plain AUTH");
        }
    }

    @Test
    void aRejectedTokenIsReplacedAtTheNextAttempt() {
        mailbox.setPassword("second");
        application().run(context -> {
            assertThat(assertFails(context, FailureReason.OAUTH2_REJECTED).detail())
                    .contains("AuthenticationFailedException")
                    .doesNotContain("first.");
            issue("second");
            send(context);
        });

        assertThat(smtp.getReceivedMessages()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    401 | {"error":"invalid_client","error_description":"s3~cr+t&= expired"} | TOKEN_REJECTED    | … expired
                    200 | {"token_type":"Bearer"}                                            | TOKEN_REJECTED    | OAuth2AccessTokenResponse
                    200 | <html>Sign in</html>                                               | TOKEN_REJECTED    | text/html
                    404 | []                                                                 | TOKEN_REJECTED    | 404
                    503 | busy                                                               | TOKEN_UNREACHABLE | 503
                    """)
    void aFailureOfTheTokenEndpointIsExplainedWithoutTheSecret(
            int code, String body, FailureReason reason, String detail) {
        status = code;
        response = body;

        application()
                .run(context -> assertThat(assertFails(context, reason).detail())
                        .contains(detail)
                        .doesNotContain(SECRET));
        assertThat(smtp.getReceivedMessages()).isEmpty();
    }

    @Test
    void aTokenEndpointThatDropsTheConnectionIsExplained() {
        tokenEndpoint.removeContext("/token");
        tokenEndpoint.createContext("/token", HttpExchange::close);

        application().run(context -> assertFails(context, FailureReason.TOKEN_UNREACHABLE));
    }

    /** Nothing is sent here: the settings are only validated. */
    @ParameterizedTest
    @CsvSource({
        "hito.mail.oauth2.token-uri,''",
        "hito.mail.oauth2.token-uri,http://login.test.example/token",
        "hito.mail.oauth2.token-uri,not an address",
        "hito.mail.oauth2.client-id,''",
        "hito.mail.oauth2.client-secret,''",
        "spring.mail.username,''"
    })
    void incompleteOrUnsafeSettingsStopTheStart(String setting, String value) {
        application()
                .withPropertyValues(setting + "=" + value)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(StartupRefused.class)
                        .hasMessageContaining(setting));
    }

    private ApplicationContextRunner application() {
        return Senders.to(smtp.getSmtp().getPort())
                .withPropertyValues(
                        "spring.mail.username=" + MAILBOX,
                        "hito.mail.oauth2.token-uri=http://127.0.0.1:"
                                + tokenEndpoint.getAddress().getPort() + "/token",
                        "hito.mail.oauth2.client-id=app",
                        "hito.mail.oauth2.client-secret=" + SECRET);
    }

    private void issue(String token) {
        status = 200;
        response = "{\"token_type\":\"Bearer\",\"expires_in\":3599,\"access_token\":\"" + token + "\"}";
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestMethod() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            byte[] body = response.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders()
                    .set("Content-Type", response.startsWith("<") ? "text/html" : "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
