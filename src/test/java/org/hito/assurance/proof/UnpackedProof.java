package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A test fixture that unzips a proof (a ZIP file that auditors verify offline) and runs the verifier inside it in a
 * separate JVM, as a recipient would.
 */
public record UnpackedProof(Path folder) {

    /** Class folders by source text. */
    private static final Map<String, Path> COMPILED = new HashMap<>();

    /** @param says the program's complete output */
    public record Verdict(int exitCode, String output) {}

    public static UnpackedProof of(byte[] zip, Path folder) throws IOException {
        try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(zip), StandardCharsets.UTF_8)) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(entries, file);
            }
        }
        return new UnpackedProof(folder);
    }

    /** Runs the proof's own program. It is compiled once for all proofs that contain the same source. */
    public Verdict verify(String... known) throws IOException, InterruptedException {
        return run(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        compiled().toString(),
                        "Verify"),
                known);
    }

    /** Runs {@code java Verify.java}, as the README of the proof says. This compiles the program each time. */
    public Verdict verifyFromSource() throws IOException, InterruptedException {
        return run(List.of("Verify.java"));
    }

    private Path compiled() throws IOException, InterruptedException {
        String source = text("Verify.java");
        synchronized (COMPILED) {
            if (!COMPILED.containsKey(source)) {
                Path classes = Files.createTempDirectory(
                                Files.createDirectories(Path.of("target", "test-data")), "verify")
                        .toAbsolutePath();
                Process compiler =
                        start(List.of("javac", "-J-XX:TieredStopAtLevel=1", "-d", classes.toString(), "Verify.java"));
                String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(compiler.waitFor()).as(output).isZero();
                COMPILED.put(source, classes);
            }
            return COMPILED.get(source);
        }
    }

    private Verdict run(List<String> program, String... known) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("java"));
        command.addAll(program);
        command.addAll(List.of(known));
        Process process = start(command);
        String says = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return new Verdict(process.exitValue(), says);
    }

    private Process start(List<String> command) throws IOException {
        List<String> whole = new ArrayList<>(command);
        whole.set(
                0,
                Path.of(System.getProperty("java.home"), "bin", command.get(0)).toString());
        return new ProcessBuilder(whole)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    /** Returns the paths in the form and order of the proof's file list. */
    public List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(it -> folder.relativize(it).toString())
                    .sorted()
                    .toList();
        }
    }

    public String text(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }
}
