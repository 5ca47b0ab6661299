package org.hito.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.testing.Archives;
import org.hito.workflow.region.RandomChange;
import org.springframework.mock.web.MockMultipartFile;

/** Generates releases of a chamber's own models. Each has the travel request of the demonstration. */
final class Releases {

    private static final Path TRAVEL_REQUEST = Path.of("src/main/resources/demo/release");
    private static final List<String> OF_OPERATION = List.of(
            "operation/operating-year", "project/project-gating", "project/project-stage", "project/project-gate");

    private Releases() {}

    static MockMultipartFile requestOnly() {
        return zip(new TreeMap<>());
    }

    /** Changes the models on which initiatives are running. The check may reject the result. */
    static MockMultipartFile changed(Chamber chamber) {
        int number = chamber.all("/model-releases").size();
        Map<String, byte[]> files = new TreeMap<>();
        chamber.all("/initiatives").stream()
                .map(it -> Chamber.is("/status", "IN_CREATION").test(it)
                        ? "creation/phase-" + Chamber.text(it, "/phase").toLowerCase(Locale.ROOT)
                        : chamber.pick(OF_OPERATION))
                .distinct()
                .forEach(model -> files.putAll(RandomChange.addedSteps(model, number, chamber.random)));
        return zip(files);
    }

    private static MockMultipartFile zip(Map<String, byte[]> files) {
        try (Stream<Path> paths = Files.walk(TRAVEL_REQUEST)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(TRAVEL_REQUEST.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new MockMultipartFile("file", "modelos.zip", null, Archives.of(files));
    }
}
