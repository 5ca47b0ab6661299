package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.hito.platform.startup.UnknownSettings.Unknown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

class UnknownSettingsTest {

    private final MockEnvironment environment = new MockEnvironment();

    @Test
    void namesMistakesFromEverySourceWithTheNearestSetting() throws IOException {
        add(new SimpleCommandLinePropertySource("--hito.backup.foldr=/b", "--server.prot=1"));
        variables(Map.of("HITO_COMUNITY", "Cámara", "HOME", "/home/hito"));
        yaml("hito: { public-url: x, checkpoints: { copies: [/a] } }");

        assertThat(unknown())
                .containsExactlyInAnyOrder(
                        new Unknown("hito.backup.foldr", "hito.backup.folder"),
                        new Unknown("HITO_COMUNITY", "HITO_COMMUNITY"),
                        new Unknown("hito.public-url", "hito.mail.public-url"),
                        new Unknown("hito.checkpoints.copies[0]", "hito.checkpoints.copies"));
    }

    /** Spring is the oracle: a spelling is reported exactly when Spring does not find it. */
    @ParameterizedTest
    @CsvSource({
        "hito.data-dir, true",
        "hito.dataDir, true",
        "hito.data_dir, true",
        "hito.data.dir, false",
        "hito-data-dir, false",
        "HITO_DATA_DIR, true",
        "HITO_DATADIR, true",
        "HITO_DATA, false"
    })
    void acceptsTheSpellingsThatTakeEffect(String name, boolean works) {
        if (name.startsWith("HITO")) {
            variables(Map.of(name, "/data"));
        } else {
            add(new SimpleCommandLinePropertySource("--" + name + "=/data"));
        }
        ConfigurationPropertySources.attach(environment);

        assertThat(environment.containsProperty("hito.data-dir")).isEqualTo(works);
        assertThat(unknown().isEmpty()).isEqualTo(works);
    }

    @Test
    void raisesNoFalseAlarm() throws IOException {
        variables(Map.of(
                "HITO_JAVA", "-Xmx1g",
                "HITO_DB_PASSWORD", "secret",
                "HITO_IDENTITY_ROLES_ENTRA_DIRECTOR", "roles=Director",
                "HITO_SERVICE_HOST", "192.0.2.1",
                "HITO_PORT", "tcp://192.0.2.1:8080",
                "HITO_PORT_8080_TCP_PROTO", "tcp"));
        yaml("""
                spring.datasource.password: ${HITO_DB_PASSWORD}
                hito:
                  backup:
                    # folder: /var/backups/hito
                  identity.roles.keycloak.director: [groups=a, groups=b]
                """);

        assertThat(unknown()).isEmpty();
    }

    private List<Unknown> unknown() {
        return UnknownSettings.in(environment, KnownSettingsTest.KNOWN).all();
    }

    private void variables(Map<String, Object> variables) {
        add(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    private void yaml(String text) throws IOException {
        new YamlPropertySourceLoader()
                .load("file", new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))
                .forEach(this::add);
    }

    private void add(PropertySource<?> source) {
        environment.getPropertySources().addFirst(source);
    }
}
