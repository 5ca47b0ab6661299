package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

/** Checks that invalid settings are rejected with a one-sentence message. */
class EarlySettingsCheckTest {

    @ParameterizedTest
    @ValueSource(strings = {"99999", "-2", "abc", "80 80"})
    void rejectsAnInvalidPort(String port) {
        assertThatThrownBy(() -> start("server.port", port))
                .isInstanceOf(StartupRefused.class)
                .hasMessage("server.port is a number from 0 to 65535, and was given as " + port + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "postgresql://localhost/hito", "jdbc:mysql://localhost/hito"})
    void rejectsADatasourceUrlThatIsNotPostgresJdbc(String url) {
        assertThatThrownBy(() -> start("spring.datasource.url", url))
                .isInstanceOf(StartupRefused.class)
                .hasMessageContaining("jdbc:postgresql://localhost:5432/hito")
                .hasMessageNotContaining(url + ".");
    }

    /** No system allows a NUL in a name. One without a locale rejects an accent in the same way. */
    @ParameterizedTest
    @ValueSource(strings = {"hito.data-dir", "hito.models-dir", "hito.backup.folder"})
    void explainsAFolderNameThatTheSystemCannotEncode(String setting) {
        assertThatThrownBy(() -> start(setting, "/srv/C\0mara"))
                .isInstanceOf(StartupRefused.class)
                .hasMessageContainingAll(setting, "LC_ALL=C.UTF-8");
    }

    @Test
    void acceptsValidAndUnrelatedSettings() {
        assertThatCode(() -> start("server.port", "0")).doesNotThrowAnyException();
        assertThatCode(() -> start("spring.datasource.url", "jdbc:postgresql://db/hito"))
                .doesNotThrowAnyException();
        assertThatCode(() -> start("some.other", "x")).doesNotThrowAnyException();
    }

    private static void start(String setting, String value) {
        GenericApplicationContext context = new GenericApplicationContext();
        context.setEnvironment(new MockEnvironment().withProperty(setting, value));
        new EarlySettingsCheck().initialize(context);
    }
}
