package org.hito.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code start.sh} with a stand-in for Java that prints its arguments. {@code start.cmd} is only read. */
@DisabledOnOs(OS.WINDOWS)
class StartScriptsTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"1.8, false", "11, false", "21, false", "24, false", "25, true", "31, true"})
    void bothScriptsNeedJava25(String version, boolean accepted) throws IOException {
        assertThat(start(version)).contains(accepted ? "-jar" : "Hito needs Java 25");

        boolean found = Pattern.compile("/c:\"([^\"]+)\"")
                .matcher(Files.readString(Path.of("src/packaging/start.cmd")))
                .results()
                .anyMatch(it -> ("java.specification.version = " + version).matches(it.group(1)));
        assertThat(found).isEqualTo(accepted);
    }

    @Test
    void hitoExitsWithoutMemoryAlsoWithAnOperatorsOwnOptions() throws IOException {
        assertThat(start("25")).contains("-XX:+ExitOnOutOfMemoryError -Xmx2g");
    }

    /** Temurin for Intel Macs has no base archive. Java 17 refused to start with this option then. */
    @Test
    void javaStartsWithoutABaseArchiveOfClasses() throws IOException, InterruptedException {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:SharedArchiveFile=" + folder.resolve("missing.jsa"),
                        "-XX:ArchiveClassesAtExit=" + folder.resolve("classes.jsa"),
                        "-version")
                .start();

        assertThat(java.waitFor()).isZero();
    }

    private String start(String version) throws IOException {
        Path java =
                Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("java"), """
                #!/bin/sh
                case $1 in
                  -version) echo 'openjdk version "%s.0.1"' >&2 ;;
                  -Djarmode=tools) mkdir ready ;;
                  *) echo "$@" ;;
                esac
                """.formatted(version));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        ProcessBuilder script = new ProcessBuilder(
                        "sh", Path.of("src/packaging/start.sh").toAbsolutePath().toString())
                .directory(folder.toFile())
                .redirectErrorStream(true);
        script.environment().put("JAVA_HOME", folder.toString());
        script.environment()
                .put("HITO_JAR", Files.createFile(folder.resolve("hito.jar")).toString());
        script.environment().put("HITO_JAVA", "-Xmx2g");
        return new String(script.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
