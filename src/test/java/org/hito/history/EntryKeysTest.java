package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every key in audit entries has a label on the entry's page, including keys that the demonstration never writes. */
class EntryKeysTest {

    private static final Pattern ENTERED = Pattern.compile("\\.(?:with|changed)\\(\\s*(?:\"(\\w+)\"|([A-Z_]+)),");
    private static final Pattern CONSTANT = Pattern.compile("static final String ([A-Z_]+)\\s*=\\s*\"(\\w+)\"");

    @Test
    void everyAuditEntryKeyHasALabel() throws IOException {
        Properties words = new Properties();
        try (Stream<Path> bundles = Files.list(Path.of("src/main/resources/i18n"))) {
            for (Path bundle : bundles.filter(Files::isRegularFile)
                    .filter(it -> !it.toString().endsWith("_en.properties"))
                    .toList()) {
                try (Reader texts = Files.newBufferedReader(bundle)) {
                    words.load(texts);
                }
            }
        }
        Set<String> entered = new TreeSet<>();
        try (Stream<Path> classes = Files.walk(Path.of("src/main/java"))) {
            for (Path file :
                    classes.filter(it -> it.toString().endsWith(".java")).toList()) {
                String source = Files.readString(file);
                if (source.contains("AuditEntry")) {
                    Map<String, String> constants = new HashMap<>();
                    CONSTANT.matcher(source).results().forEach(it -> constants.put(it.group(1), it.group(2)));
                    ENTERED.matcher(source)
                            .results()
                            .map(it -> it.group(1) == null ? constants.get(it.group(2)) : it.group(1))
                            .filter(it -> it != null)
                            .forEach(entered::add);
                }
            }
        }

        assertThat(entered).hasSizeGreaterThan(200).contains("standing", "grounds");
        assertThat(entered)
                .isNotEmpty()
                .allMatch(key -> List.of("entry.data.", "entry.technical.").stream()
                        .anyMatch(it -> words.containsKey(it + key)));
    }

    @Test
    void oldAndNewValuesOfAChangeArePaired() {
        assertThat(BeforeAfterPairs.joined("actor.renamed", Map.of("earlier", "Café", "name", "Café del Norte")))
                .isEqualTo(Map.of("name", Map.of("before", "Café", "after", "Café del Norte")));
        assertThat(BeforeAfterPairs.joined(
                        "identity.person-changed",
                        Map.of("name", "Ana", "displayName", Map.of("before", "Ana", "after", "Ana Ruiz"))))
                .isEqualTo(Map.of("name", Map.of("before", "Ana", "after", "Ana Ruiz")));
        assertThat(BeforeAfterPairs.joined(
                        "council.ballot-changed",
                        Map.of(
                                "vote", "APPROVE",
                                "before", Map.of("vote", "REJECT", "grounds", "Cuesta"),
                                "after", Map.of("vote", "APPROVE", "grounds", "Cuesta"))))
                .as("what stayed as it was has both sides too, or it would look like something new")
                .isEqualTo(Map.of(
                        "vote", Map.of("before", "REJECT", "after", "APPROVE"),
                        "grounds", Map.of("before", "Cuesta", "after", "Cuesta")));
        assertThat(BeforeAfterPairs.joined("results.measurement-corrected", Map.of("was", 3)))
                .as("one side that is hidden leaves the other")
                .isEqualTo(Map.of("was", 3));
    }
}
