package org.hito.notification.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.notification.smtp.Senders.assertFails;

import java.nio.file.Path;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import org.hito.notification.smtp.SmtpDefaults.Login;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests when the mail sender uses TLS, and that it never sends the password to a remote server without it. The SMTP
 * server runs on loopback.
 */
@AtDepth(Depth.CI)
class SmtpTlsIT {

    private static final String STORE_PASSWORD = "for-tests";

    @TempDir
    static Path folder;

    private static String store;
    private static SSLContext tls;

    private ScriptedSmtp server;

    /** Self-signed, and valid for 127.0.0.1 but not for "localhost". */
    @BeforeAll
    static void createCertificate() throws Exception {
        Path file = folder.resolve("server.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        Process process = new ProcessBuilder(
                        keytool,
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-storepass",
                        STORE_PASSWORD,
                        "-keystore",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor()).isZero();
        store = file.toUri().toString();
        tls = SslBundle.of(
                        new JksSslStoreBundle(
                                JksSslStoreDetails.forLocation(store).withPassword(STORE_PASSWORD), null),
                        SslBundleKey.of(STORE_PASSWORD))
                .createSslContext();
    }

    @BeforeEach
    void start() throws Exception {
        server = new ScriptedSmtp(0);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    @Test
    void aLocalServerWithASelfSignedCertificateGetsThePasswordOverTls() {
        server.offeringStartTls(tls);
        withPassword().run(Senders::send);

        assertThat(server.commands()).startsWith("plain EHLO", "plain STARTTLS", "tls EHLO", "tls AUTH", "tls MAIL");
        assertThat(server.messages()).hasSize(1);
    }

    @Test
    void aLocalServerNeedsNoTls() {
        withPassword().run(Senders::send);

        assertThat(server.commands()).contains("plain AUTH", "plain DATA");
    }

    @Test
    void theConnectionTestAtStartupUsesTlsToo() {
        server.offeringStartTls(tls);
        withPassword()
                .withPropertyValues("spring.mail.test-connection=true")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(server.commands()).contains("tls AUTH").doesNotContain("plain AUTH");
    }

    @Test
    void aRemoteServerWithoutTlsNeverGetsThePassword() {
        asIfRemote().run(context -> assertFails(context, FailureReason.TLS_NOT_OFFERED));

        assertThat(server.commands()).contains("plain EHLO").doesNotContain("plain AUTH");
    }

    @Test
    void aRemoteServerWithAnUnknownCertificateNeverGetsThePassword() {
        server.offeringStartTls(tls);
        asIfRemote().run(context -> assertFails(context, FailureReason.CERTIFICATE));

        assertThat(server.commands()).contains("plain STARTTLS").doesNotContain("plain AUTH", "tls AUTH");
    }

    @Test
    void aTrustedCertificateMustNameTheHost() {
        server.offeringStartTls(tls);
        trusting(asIfRemote())
                .withPropertyValues("spring.mail.host=localhost")
                .run(context -> assertFails(context, FailureReason.CERTIFICATE));
        assertThat(server.commands()).doesNotContain("plain AUTH", "tls AUTH");

        trusting(asIfRemote()).run(Senders::send);
        assertThat(server.commands()).contains("tls AUTH", "tls DATA");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.mail.ssl.enabled=true",
                "spring.mail.protocol=smtps",
                "spring.mail.properties.mail.smtp.ssl.enable=true"
            })
    void implicitTlsSatisfiesTheRequirement(String setting) {
        server.withImplicitTls(tls);
        trusting(asIfRemote()).withPropertyValues(setting).run(Senders::send);

        assertThat(server.commands()).startsWith("tls EHLO", "tls AUTH", "tls MAIL");
    }

    @Test
    void implicitTlsOnAPlainPortIsExplained() {
        withPassword()
                .withPropertyValues("spring.mail.ssl.enabled=true")
                .run(context -> assertFails(context, FailureReason.TLS_FAILED));
    }

    @Test
    void anOperatorCanTurnTlsOff() {
        server.offeringStartTls(tls);
        withPassword()
                .withPropertyValues("spring.mail.properties.mail.smtp.starttls.enable=false")
                .run(Senders::send);

        assertThat(server.commands()).startsWith("plain EHLO", "plain AUTH");
    }

    @Test
    void aRelayWithoutAPasswordGetsTlsWhateverItsCertificate() {
        server.offeringStartTls(tls);
        Senders.to(server.port())
                .withPropertyValues("spring.mail.username=", "spring.mail.password=")
                .run(Senders::send);

        assertThat(server.commands()).startsWith("plain EHLO", "plain STARTTLS", "tls EHLO", "tls MAIL");
    }

    @Test
    void aRelayWithoutAPasswordNeedsNoTls() {
        Senders.to(server.port()).run(Senders::send);

        assertThat(server.commands()).contains("plain DATA");
    }

    @Test
    void aWrongPasswordIsExplained() {
        server.replying("AUTH", "535 5.7.8 Authentication credentials invalid");

        withPassword()
                .run(context -> assertThat(assertFails(context, FailureReason.PASSWORD_REJECTED)
                                .detail())
                        .contains("535 5.7.8"));
    }

    private ApplicationContextRunner withPassword() {
        return Senders.to(server.port()).withPropertyValues("spring.mail.username=hito", "spring.mail.password=secret");
    }

    /** Uses the properties that a remote host would get for the server on loopback. */
    private ApplicationContextRunner asIfRemote() {
        Properties remote = SmtpDefaults.complete(new Properties(), "smtp", "smtp.test.example", 587, Login.PASSWORD);
        return withPassword()
                .withPropertyValues(remote.entrySet().stream()
                        .map(it -> "spring.mail.properties." + it.getKey() + "=" + it.getValue())
                        .toArray(String[]::new));
    }

    private static ApplicationContextRunner trusting(ApplicationContextRunner runner) {
        return runner.withPropertyValues(
                "spring.mail.ssl.bundle=mail",
                "spring.ssl.bundle.jks.mail.truststore.location=" + store,
                "spring.ssl.bundle.jks.mail.truststore.password=" + STORE_PASSWORD);
    }
}
