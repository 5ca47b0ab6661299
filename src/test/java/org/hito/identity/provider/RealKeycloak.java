package org.hito.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.util.FileSystemUtils;

/**
 * Starts a real Keycloak on a free loopback port, with the realm in {@code src/test/resources/keycloak}. Maven unpacks it
 * under {@code target}, where the imported realm is cached for the next run.
 */
final class RealKeycloak implements AutoCloseable {

    private static final Path HOME = home();
    private static final Path REALM = Path.of("src/test/resources/keycloak/camara-realm.json");
    private static final Path DATA = HOME.resolve("data");

    /** A copy of the realm file from which the data were imported. It is written once the import is complete. */
    private static final Path WHOLE = DATA.resolve("whole.json");

    /** Long enough for a busy machine. */
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(8);

    private final int port;
    private final Process process;

    private RealKeycloak(int port, Process process) {
        this.port = port;
        this.process = process;
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Returns immediately. {@link #awaitAnswer} waits until the server responds. */
    static RealKeycloak start() throws IOException {
        if (!Files.exists(WHOLE) || Files.mismatch(WHOLE, REALM) >= 0) {
            FileSystemUtils.deleteRecursively(DATA);
        }
        Files.createDirectories(DATA.resolve("import"));
        Files.write(DATA.resolve("import/camara-realm.json"), Files.readAllBytes(REALM));
        int port = freePort();
        return new RealKeycloak(
                port,
                new ProcessBuilder(command(port))
                        .redirectErrorStream(true)
                        .redirectOutput(log())
                        .start());
    }

    String issuer() {
        return "http://127.0.0.1:" + port + "/realms/camara";
    }

    void awaitAnswer() throws IOException, InterruptedException {
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest question = HttpRequest.newBuilder(URI.create(issuer())).build();
        long end = System.nanoTime() + PATIENCE;
        while (true) {
            assertThat(process.isAlive() && System.nanoTime() < end)
                    .as(() -> "Keycloak runs; it says: " + said())
                    .isTrue();
            try {
                if (http.send(question, BodyHandlers.discarding()).statusCode() == 200) {
                    Files.write(WHOLE, Files.readAllBytes(REALM));
                    return;
                }
            } catch (ConnectException notYet) {
                // the server is still starting
            }
            process.waitFor(200, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(20, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }

    /**
     * The command that Keycloak's own script runs. It is marked as already built, so that it starts as shipped without
     * rebuilding.
     */
    private static List<String> command(int port) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(
                "-Xms512m",
                "-Xmx512m",
                "-XX:MetaspaceSize=300m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote"));
        command.addAll(List.of(
                "-Dkc.home.dir=" + HOME,
                "-Djboss.server.config.dir=" + HOME.resolve("conf"),
                "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                "-Djava.util.concurrent.ForkJoinPool.common.threadFactory="
                        + "io.quarkus.bootstrap.forkjoin.QuarkusForkJoinWorkerThreadFactory",
                "-Dpicocli.disable.closures=true",
                "-Dkc.config.built=true"));
        for (String opened : List.of("java.util", "java.util.concurrent", "java.security")) {
            command.add("--add-opens=java.base/" + opened + "=ALL-UNNAMED");
        }
        command.addAll(List.of(
                "-cp",
                HOME.resolve("lib/quarkus-run.jar").toString(),
                "io.quarkus.bootstrap.runner.QuarkusEntryPoint"));
        command.addAll(List.of(
                "start",
                "--import-realm",
                "--cache=local",
                "--http-enabled=true",
                "--http-host=127.0.0.1",
                "--http-port=" + port,
                "--hostname-strict=false"));
        return command;
    }

    private static Path home() {
        File[] unpacked = new File("target/keycloak").listFiles((folder, name) -> name.startsWith("keycloak-"));
        assertThat(unpacked)
                .as("Keycloak, which mvn process-test-classes unpacks")
                .hasSize(1);
        return unpacked[0].toPath().toAbsolutePath();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static File log() {
        return HOME.resolveSibling("log").toFile();
    }

    private static String said() {
        try {
            return Files.readString(log().toPath());
        } catch (IOException e) {
            return e.toString();
        }
    }
}
