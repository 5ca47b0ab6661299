package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@AtDepth(Depth.CI)
class PostgresBinariesIT {

    @TempDir
    Path folder;

    @Test
    void systemTarAndTheJavaUnpackerProduceTheSameFiles() throws IOException {
        byte[] archive = PostgresBinaries.archive();
        Path ours = Files.createDirectories(folder.resolve("ours"));
        Path systems = Files.createDirectories(folder.resolve("systems"));
        PostgresBinaries.unpack(archive, ours);
        assertThat(ours.resolve("bin/postgres")).isExecutable();
        Assumptions.assumeTrue(
                PostgresBinaries.unpackedByTar("Linux", archive, systems), "no tar that reads xz on this machine");
        assertThat(content(systems)).isEqualTo(content(ours));
    }

    @Test
    void unpackingWithTarReturnsFalseForAnInvalidArchive() {
        assertThat(PostgresBinaries.unpackedByTar("Linux", new byte[] {1, 2, 3}, folder))
                .isFalse();
    }

    @Test
    void tarIsNotTriedOnWindows(@TempDir Path empty) throws IOException {
        assertThat(PostgresBinaries.unpackedByTar("Windows 10", PostgresBinaries.archive(), empty))
                .isFalse();
        assertThat(empty).isEmptyDirectory();
    }

    /** Returns each file's size and whether it is executable, by name. */
    private static Map<String, String> content(Path home) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                found.put(home.relativize(file).toString(), Files.size(file) + " " + Files.isExecutable(file));
            }
        }
        return found;
    }
}
