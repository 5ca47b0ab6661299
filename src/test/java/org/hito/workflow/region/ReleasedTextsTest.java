package org.hito.workflow.region;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleasedTextsTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/18e81ffd/region");

    @Test
    void aCopyOfTheReleasedModelsAndFormsKeepsItsEnglish() throws IOException {
        SortedMap<String, byte[]> released = files(RELEASED);
        if (Boolean.getBoolean("docs.write")) {
            Set<String> fingerprints = new TreeSet<>();
            EnglishOfRegion.spanish(released)
                    .forEach((key, text) -> fingerprints.add(ReleasedTexts.fingerprint(key, text)));
            Files.write(Path.of("src/main/resources", ReleasedTexts.FILE), fingerprints);
            return;
        }

        assertThat(released).isNotEmpty();
        assertThat(EnglishOfRegion.texts(files(Path.of("")), released))
                .as("texts that lose their English")
                .isEmpty();
    }

    private static SortedMap<String, byte[]> files(Path root) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (String folder : List.of("bpmn", "forms")) {
            try (Stream<Path> all = Files.walk(root.resolve(folder))) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    files.put(root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
                }
            }
        }
        return files;
    }
}
