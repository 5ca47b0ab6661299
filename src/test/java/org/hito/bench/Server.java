package org.hito.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.ChildJvm;

/** A server in a separate process, on a free loopback port. It is stopped as an operator would stop it. */
final class Server implements AutoCloseable {

    static final Path JAR = Path.of("target", "hito.jar");
    /** The files that the start script prepares go here instead of next to the data. */
    private static final Path READY = JAR.resolveSibling("ready");

    static final Path START = Path.of("src", "packaging", "start.sh");
    private static final Path SERVICE = START.resolveSibling("hito.service");
    private static final Pattern OPTIONS = Pattern.compile("Environment=\"?HITO_JAVA=([^\"]+)\"?");
    /** The status that Hito returns while it creates the demo data. */
    private static final int NOT_YET = 503;

    private static final Duration PATIENCE = Duration.ofMinutes(15);

    private final Process process;
    private final Path log;
    final int port;

    /** The time from the start of the process to the first response. */
    final Duration start;

    private Server(List<String> command, int port, String page, Path log) throws IOException, InterruptedException {
        this.port = port;
        this.log = log;
        long begin = System.nanoTime();
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "HITO_JAVA", String.join(" ", options())));
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        try {
            await(page);
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
        start = Duration.ofNanos(System.nanoTime() - begin);
    }

    /** Copies the data folder of a stopped server, with the file permissions that PostgreSQL requires. */
    static void copyData(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    static Server hito(Path data) throws IOException, InterruptedException {
        return service(JAR, READY, data, List.of());
    }

    /** Starts Hito as the service file does. */
    static Server service(Path jar, Path ready, Path data, List<String> settings)
            throws IOException, InterruptedException {
        return hito(List.of("env", "HITO_JAR=" + jar, "HITO_READY=" + ready, "sh", START.toString()), data, settings);
    }

    /** With JVM options that make the start cheap, for tests that measure nothing. */
    static Server quickJar(Path jar, Path data, List<String> settings) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ChildJvm.QUICK);
        command.add(0, java());
        command.addAll(List.of("-jar", jar.toString()));
        return hito(command, data, settings);
    }

    static Server jar(Path jar, Path data, List<String> settings) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(options());
        command.add(0, java());
        command.addAll(List.of("-jar", jar.toString()));
        return hito(command, data, settings);
    }

    private static Server hito(List<String> start, Path data, List<String> settings)
            throws IOException, InterruptedException {
        if (!Files.exists(JAR)) {
            throw new IllegalStateException("There is no " + JAR + ": run the bench by 'mvn -Pbench verify'");
        }
        int port = freePort();
        List<String> command = new ArrayList<>(start);
        command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port, "--hito.data-dir=" + data));
        // background jobs that begin some minutes after a start would affect only one side of a comparison
        command.addAll(List.of("--hito.checks.after=12h", "--hito.steps.keep=0", "--hito.backup.external=true"));
        // a benchmark is one address and a few people at full speed: the limits are checked but never reached
        Stream.of("public-per-minute", "uploads-per-hour", "exports-per-hour")
                .forEach(limit -> command.add("--hito.limits." + limit + "=1000000000"));
        command.addAll(settings);
        return new Server(command, port, "/sign-in", data.resolveSibling(data.getFileName() + ".log"));
    }

    /** @param page a page that responds once the server is up */
    static Server of(Class<?> main, String page, Path log, String... args) throws IOException, InterruptedException {
        int port = freePort();
        List<String> command = new ArrayList<>(options());
        command.add(0, java());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), String.valueOf(port)));
        command.addAll(List.of(args));
        return new Server(command, port, page, log);
    }

    /** The JVM options of the service file, also used for the programs that Hito is compared with. */
    private static List<String> options() throws IOException {
        return Files.readAllLines(SERVICE).stream()
                .map(OPTIONS::matcher)
                .filter(Matcher::matches)
                .map(it -> List.of(it.group(1).split(" ")))
                .findFirst()
                .orElseThrow();
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private void await(String page) throws IOException, InterruptedException {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + page))
                .build();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end && process.isAlive()) {
            try {
                if (client.send(request, BodyHandlers.discarding()).statusCode() != NOT_YET) {
                    return;
                }
            } catch (IOException notYet) {
                // the server is not listening yet
            }
            process.waitFor(50, TimeUnit.MILLISECONDS);
        }
        throw new IllegalStateException("No answer from " + page + ":\n" + Files.readString(log));
    }

    /** The application's resident memory in MiB, without its database; 0 if the system does not report it. */
    long resident() throws IOException {
        Path status = Path.of("/proc", String.valueOf(process.pid()), "status");
        return Files.exists(status)
                ? Files.readAllLines(status).stream()
                        .filter(it -> it.startsWith("VmRSS:"))
                        .mapToLong(it -> Long.parseLong(it.replaceAll("\\D", "")) / 1024)
                        .findFirst()
                        .orElse(0)
                : 0;
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(2, TimeUnit.MINUTES)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
