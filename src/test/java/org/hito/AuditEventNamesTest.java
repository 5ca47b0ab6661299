package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each audit event name is a literal only in its constant. An event is a name with a {@code trail.} text. */
class AuditEventNamesTest {

    @Test
    void everyEventHasOneConstantAndNoOtherLiteral() throws IOException {
        Set<String> keys = find("src/main/resources/i18n", ".properties", "(?m)^([\\w.-]+)=")
                .keySet();
        Set<String> messages =
                find("bpmn", ".bpmn", "message [^>]*name=\"([^\"]+)\"").keySet();
        Map<String, List<String>> events = find("src/main/java", ".java", "\"([a-z-]+\\.[a-z-]+)\"");
        events.keySet().removeIf(it -> !keys.contains("trail." + it));

        assertThat(events).hasSizeGreaterThan(500).allSatisfy((event, files) -> {
            // A message key, a notification or a BPMN message may have the same spelling.
            boolean ambiguous = keys.contains(event) || keys.contains("notice." + event) || messages.contains(event);
            assertThat(files)
                    .filteredOn(it -> !ambiguous || it.matches(".*(AuditEvents|AuditWriter|Records)\\.java"))
                    .as("Declare %s once, in its module's AuditEvents class, and use the constant", event)
                    .singleElement()
                    .asString()
                    .endsWith("AuditEvents.java");
        });
    }

    /** Maps the first group of each match to the names of the files that contain it, once for each occurrence. */
    private static Map<String, List<String>> find(String folder, String extension, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        Map<String, List<String>> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(extension)).toList()) {
                pattern.matcher(Files.readString(file))
                        .results()
                        .forEach(it -> found.computeIfAbsent(it.group(1), name -> new ArrayList<>())
                                .add(file.getFileName().toString()));
            }
        }
        return found;
    }
}
