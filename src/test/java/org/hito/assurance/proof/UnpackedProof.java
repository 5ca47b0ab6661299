package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A proof as somebody has it who got the zip and nothing else, checked by a Java of its own. */
public record UnpackedProof(Path folder) {

    /** @param says all that the program printed */
    public record Verdict(int exit, String says) {}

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

    /** As its README says. */
    public Verdict verify(String... known) throws IOException, InterruptedException {
        return run(List.of("Verify.java"), known);
    }

    /** The same program, compiled once: for one check after the other. */
    public Verdict verifyBy(Path compiled) throws IOException, InterruptedException {
        return run(List.of("-XX:TieredStopAtLevel=1", "-cp", compiled.toString(), "Verify"));
    }

    public Path compile(Path to) throws IOException, InterruptedException {
        Process compiler = start(List.of("javac", "-d", to.toString(), "Verify.java"));
        assertThat(compiler.waitFor()).isZero();
        return to;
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

    /** Paths as they stand in the list of files, in its order. */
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
