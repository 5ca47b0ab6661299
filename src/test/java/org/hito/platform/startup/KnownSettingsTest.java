package org.hito.platform.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** Checks that the list of known settings matches the code, so that no working setting is reported as unknown. */
class KnownSettingsTest {

    static final KnownSettings KNOWN = KnownSettings.load(new PathMatchingResourcePatternResolver());

    /** A placeholder, or a string that is a whole name and does not name a meter. */
    private static final Pattern READ =
            Pattern.compile("(?:\\$\\{|(?<!\\.builder\\(\\s{0,40})\")(hito(?:\\.[a-z0-9-]+)+)[\"}:]");

    /** Strings that look like settings and are none. */
    private static final Pattern OTHER = Pattern.compile("hito\\.(passkey|webhook\\.test|lock|conf|ics|jar|xlsx|zip)");

    @Test
    void everySettingThatTheCodeReadsIsKnown() throws IOException {
        assertThat(namesInCode())
                .contains("hito.backup.folder", "hito.projects.gate-decider", "hito.proxies")
                .filteredOn(it -> !KNOWN.hasProperty(it) && !KNOWN.hasGroup(it))
                .as("add these to src/main/resources/" + KnownSettings.LIST)
                .isEmpty();
    }

    @Test
    void everyListedSettingIsRead() throws IOException {
        Set<String> read = namesInCode();

        assertThat(Files.readAllLines(Path.of("src/main/resources", KnownSettings.LIST)))
                .filteredOn(it -> it.startsWith("hito."))
                .map(it -> it.replace(".*", ""))
                .isNotEmpty()
                .filteredOn(it -> !read.contains(it))
                .as("remove these from src/main/resources/" + KnownSettings.LIST)
                .isEmpty();
    }

    @Test
    void configurationPropertiesNeedNoLineInTheList() {
        assertThat(KNOWN.names()).contains("hito.mail.public-url", "hito.identity.session-idle");
    }

    @Test
    void nestedRecordsAndCollectionsAreDiscovered() {
        Set<String> names = new TreeSet<>();

        KnownSettings.addFields("hito.sample", Sample.class, names);

        assertThat(names)
                .containsExactly(
                        "hito.sample.by-name.*",
                        "hito.sample.oauth2",
                        "hito.sample.oauth2.client-id",
                        "hito.sample.oauth2.scopes.*",
                        "hito.sample.wait-time");
    }

    record Sample(Duration waitTime, Client oauth2, Map<String, String> byName) {}

    record Client(String clientId, List<String> scopes) {}

    private static Set<String> namesInCode() throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files =
                Stream.concat(Files.walk(Path.of("src/main/java")), Files.walk(Path.of("src/main/resources")))) {
            for (Path file : files.filter(it -> it.toString().matches(".*\\.(java|yaml|html)"))
                    .toList()) {
                String text = Files.readString(file);
                // The pattern is slow, and few files can match it.
                if (text.contains("\"hito.") || text.contains("${hito.")) {
                    READ.matcher(text).results().forEach(it -> names.add(it.group(1)));
                }
            }
        }
        names.removeIf(OTHER.asMatchPredicate());
        return names;
    }
}
