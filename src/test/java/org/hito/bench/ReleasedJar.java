package org.hito.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** The jar of the last release: the one that {@code -Dhito.bench.released} names, or one built once from the Git history. */
final class ReleasedJar {

    private static final String COMMIT = "b1ef84df";
    private static final String SETTING = "hito.bench.released";

    private ReleasedJar() {}

    static Path find() throws IOException, InterruptedException {
        Path jar = Path.of(System.getProperty(SETTING, "target/released/hito-" + COMMIT + ".jar"))
                .toAbsolutePath();
        if (!Files.exists(jar)) {
            if (System.getProperty(SETTING) != null) {
                throw new IllegalArgumentException("-D" + SETTING + " names no file: " + jar);
            }
            build(jar);
        }
        return jar;
    }

    private static void build(Path jar) throws IOException, InterruptedException {
        System.out.println("Building the released jar of " + COMMIT + " once, which takes about three minutes");
        Path checkout = jar.resolveSibling(COMMIT);
        Path log = Files.createDirectories(jar.getParent()).resolve("build.log");
        FileSystemUtils.deleteRecursively(checkout);
        run(Path.of("."), log, List.of("git", "clone", "--no-checkout", ".", checkout.toString()));
        run(checkout, log, List.of("git", "checkout", COMMIT));
        run(checkout, log, List.of("mvn", "-B", "-DskipTests", "-Dmaven.test.skip", "package"));
        Files.move(checkout.resolve("target/hito.jar"), jar);
        FileSystemUtils.deleteRecursively(checkout);
    }

    private static void run(Path folder, Path log, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // Maven would otherwise take this project for the base directory
        process.environment().keySet().removeIf(name -> name.matches("MAVEN_(PROJECT)?BASEDIR"));
        if (process.start().waitFor() != 0) {
            throw new IllegalStateException(
                    "'%s' failed; see %s. Without the full Git history, pass a released jar with -D%s=FILE"
                            .formatted(String.join(" ", command), log, SETTING));
        }
    }
}
