package org.hito.notification.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.hito.notification.smtp.SmtpDefaults.Login;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which Jakarta Mail properties, such as TLS and timeouts, are derived from the mail settings. It opens no
 * connection.
 */
class SmtpDefaultsTest {

    private static final String REMOTE = "smtp.test.example";
    private static final String ENABLE = "mail.smtp.starttls.enable";
    private static final String REQUIRED = "mail.smtp.starttls.required";
    private static final String TRUST = "mail.smtp.ssl.trust";

    @ParameterizedTest
    @ValueSource(strings = {REMOTE, "192.0.2.7", "2001:db8::1", "127.0.0.1.test.example", "localhost.test.example"})
    void aPasswordForAnotherMachineRequiresTlsWithAVerifiedCertificate(String host) {
        assertThat(complete(Map.of(), host, 587, Login.PASSWORD))
                .containsEntry(ENABLE, "true")
                .containsEntry(REQUIRED, "true")
                .doesNotContainKeys(TRUST, "mail.smtp.ssl.checkserveridentity");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LOCALHOST", "127.0.0.1", "127.8.0.53", "::1", "[::1]", "0:0:0:0:0:0:0:1"})
    void onLoopbackTlsIsUsedButNotRequired(String host) {
        assertThat(complete(Map.of(), host, 587, Login.PASSWORD))
                .containsEntry(ENABLE, "true")
                .doesNotContainKey(REQUIRED);
    }

    @Test
    void aTokenIsProtectedLikeAPassword() {
        assertThat(complete(Map.of(), REMOTE, 587, Login.OAUTH2))
                .containsEntry(REQUIRED, "true")
                .containsEntry("mail.smtp.auth.mechanisms", "XOAUTH2");
    }

    @Test
    void aRelayWithoutCredentialsGetsTlsIfOfferedAndACertificateCheckIfConfigured() {
        assertThat(complete(Map.of(), REMOTE, 25, Login.NONE))
                .containsEntry(ENABLE, "true")
                .containsEntry(TRUST, "*")
                .doesNotContainKey(REQUIRED);
        assertThat(complete(Map.of(ENABLE, "true"), REMOTE, 25, Login.NONE)).doesNotContainKeys(TRUST, REQUIRED);
    }

    @Test
    void port465UsesImplicitTls() {
        assertThat(complete(Map.of(), REMOTE, 465, Login.PASSWORD)).containsEntry("mail.smtp.ssl.enable", "true");
        assertThat(complete(Map.of(), REMOTE, 587, Login.PASSWORD)).doesNotContainKey("mail.smtp.ssl.enable");
    }

    @Test
    void explicitPropertiesWin() {
        assertThat(complete(Map.of(ENABLE, "false"), REMOTE, 25, Login.PASSWORD))
                .containsEntry(ENABLE, "false")
                .doesNotContainKey(REQUIRED);
        assertThat(complete(Map.of(REQUIRED, "false", "mail.smtp.timeout", "5"), REMOTE, 25, Login.PASSWORD))
                .containsEntry(ENABLE, "true")
                .containsEntry(REQUIRED, "false")
                .containsEntry("mail.smtp.timeout", "5");
        assertThat(complete(Map.of(REQUIRED, "true"), "localhost", 25, Login.PASSWORD))
                .containsEntry(REQUIRED, "true")
                .doesNotContainKey(TRUST);
    }

    @Test
    void enablingStartTlsExplicitlyStillRequiresIt() {
        assertThat(complete(Map.of(ENABLE, "true"), REMOTE, 587, Login.PASSWORD))
                .containsEntry(REQUIRED, "true");
    }

    @ParameterizedTest
    @EnumSource(Login.class)
    void theSmtpsProtocolHasTimeoutsToo(Login login) {
        assertThat(SmtpDefaults.complete(new Properties(), "smtps", "localhost", 2465, login))
                .containsKeys("mail.smtps.connectiontimeout", "mail.smtps.timeout", "mail.smtps.writetimeout")
                .doesNotContainKey("mail.smtps.ssl.trust");
    }

    private static Properties complete(Map<String, String> explicit, String host, int port, Login login) {
        Properties properties = new Properties();
        properties.putAll(explicit);
        return SmtpDefaults.complete(properties, "smtp", host, port, login);
    }
}
