package org.hito.platform.database;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.util.FileSystemUtils;

/**
 * Initialises, starts and stops one PostgreSQL server. The application may be killed during any step; the next start
 * continues from the state that it finds.
 */
final class PostgresServer {

    static final String SUPERUSER = "postgres";
    private static final String PARTIAL = "data-new-";
    private static final int ATTEMPTS = 10;

    private final PostgresPrograms programs;
    private final Path folder;
    private final Path data;
    private final Map<String, String> settings;

    /** The folder contains the server's data, settings and logs. */
    PostgresServer(PostgresPrograms programs, Path folder, Map<String, String> settings) {
        this.programs = programs;
        this.folder = folder;
        this.data = folder.resolve("data");
        this.settings = settings;
    }

    /** Creates the data directory unless it exists. A final rename makes this atomic. */
    void initialise(String superuserPassword) throws IOException {
        if (Files.exists(data)) {
            return;
        }
        deletePartial();
        // a unique name each time, because processes of a killed start may still be writing to their folder
        Path partial = Files.createTempDirectory(folder, PARTIAL);
        Path secret = folder.resolve("password.new");
        Files.deleteIfExists(secret);
        Files.createFile(secret, DataFolder.ownerOnly("rw-------"));
        Files.writeString(secret, superuserPassword);
        int status = programs.run(
                "initdb.log",
                "initdb",
                "--pgdata=" + partial,
                "--username=" + SUPERUSER,
                "--pwfile=" + secret,
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C",
                "--locale-provider=icu",
                "--icu-locale=es");
        Files.delete(secret);
        if (status != 0) {
            throw programs.startupFailure("initdb.log");
        }
        Files.writeString(partial.resolve("postgresql.conf"), "\ninclude 'hito.conf'\n", StandardOpenOption.APPEND);
        Files.move(partial, data);
    }

    private void deletePartial() {
        File[] found = folder.toFile().listFiles((parent, name) -> name.startsWith(PARTIAL));
        for (File partial : found == null ? new File[0] : found) {
            FileSystemUtils.deleteRecursively(partial);
        }
    }

    /** Starts the server on a free port of the loopback address and returns the port. */
    int start() throws IOException {
        Path log = folder.resolve("server.log");
        for (int attempt = 1; ; attempt++) {
            new OrphanedServers(data).stop(programs);
            int port = freePort();
            if (start(port, log)) {
                return port;
            }
            if (attempt == ATTEMPTS) {
                throw programs.startupFailure(Files.exists(log) ? "server.log" : "pg_ctl.log");
            }
            // the port was taken in the meantime, or a server from a killed start is still starting or stopping
            PostgresPrograms.pause(200L * attempt);
        }
    }

    /** Restarts a server that stopped on its own, on the same port. Returns false if it does not start. */
    boolean startAgain(int port) throws IOException {
        new OrphanedServers(data).stop(programs);
        return start(port, folder.resolve("server.log"));
    }

    private boolean start(int port, Path log) throws IOException {
        writeSettings(port);
        if (Files.exists(log)) {
            Files.move(log, folder.resolve("server.old.log"), StandardCopyOption.REPLACE_EXISTING);
        }
        return programs.run(
                        "pg_ctl.log", "pg_ctl", "start", "-w", "-t", "120", "-D", data.toString(), "-l", log.toString())
                == 0;
    }

    void stop() {
        try {
            if (stop("fast") != 0 && stop("immediate") != 0 && Files.exists(data.resolve("postmaster.pid"))) {
                throw programs.startupFailure("pg_ctl.log");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int stop(String mode) throws IOException {
        return programs.run("pg_ctl.log", "pg_ctl", "stop", "-w", "-t", "60", "-m", mode, "-D", data.toString());
    }

    private void writeSettings(int port) throws IOException {
        String text = settings.entrySet().stream()
                .map(setting -> setting.getKey() + " = '" + setting.getValue() + "'\n")
                .sorted()
                .collect(Collectors.joining());
        Files.writeString(data.resolve("hito.conf"), "# written at every start\nport = " + port + "\n" + text);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
