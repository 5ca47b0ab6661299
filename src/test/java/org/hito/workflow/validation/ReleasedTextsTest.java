package org.hito.workflow.validation;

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
import org.hito.testing.RegionArchive;
import org.junit.jupiter.api.Test;

class ReleasedTextsTest {

    @Test
    void aCopyOfTheReleasedModelsAndFormsKeepsItsEnglish() throws IOException {
        if (Boolean.getBoolean("docs.write")) {
            Set<String> fingerprints = new TreeSet<>();
            for (String commit : ReleasedModelsTest.RELEASES) {
                RegionTranslations.spanish(RegionArchive.files(commit))
                        .forEach((key, text) -> fingerprints.add(ReleasedTexts.fingerprint(key, text)));
            }
            Files.write(Path.of("src/main/resources", ReleasedTexts.FILE), fingerprints);
            return;
        }

        SortedMap<String, byte[]> shipped = files(Path.of(""));
        for (String commit : ReleasedModelsTest.RELEASES) {
            SortedMap<String, byte[]> released = RegionArchive.files(commit);
            assertThat(released).isNotEmpty();
            assertThat(RegionTranslations.texts(shipped, released))
                    .as("texts of %s that lose their English", commit)
                    .isEmpty();
        }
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
