package org.hito.platform.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.platform.startup.StartupRefused;

/**
 * Finds and stops PostgreSQL processes that outlived the application that started them. It inspects the processes instead of
 * trusting {@code postmaster.pid} alone: after a crash that file may name no process or an unrelated one, or not yet name a
 * server that is starting.
 */
record OrphanedServers(Path data) {

    private static final Path PROC = Path.of("/proc");
    private static final Duration TOLERANCE = Duration.ofSeconds(30);
    private static final int PAUSE_MILLIS = 50;
    private static final int ROUNDS = 1800;

    /** Stops the processes and deletes any stale PID file. */
    void stop(PostgresPrograms programs) throws IOException {
        Set<ProcessHandle> running = processes();
        for (int round = 0; !running.isEmpty(); round++) {
            if (round == ROUNDS) {
                throw new StartupRefused(
                        "A PostgreSQL runs on %s since an earlier start and does not stop: end process %d yourself."
                                .formatted(data, running.iterator().next().pid()));
            }
            if (round == 0) {
                signal("INT", running, programs);
            } else if (round % (ROUNDS / 3) == 0) {
                signal("QUIT", running, programs);
            }
            PostgresPrograms.pause(PAUSE_MILLIS);
            running = processes();
        }
        // the PID in a stale file may now belong to another process, which would prevent the server from starting
        Files.deleteIfExists(data.resolve("postmaster.pid"));
    }

    /**
     * Signals the main server process, which forwards the signal to its children. If it is gone, signals the children
     * directly.
     */
    private static void signal(String name, Set<ProcessHandle> running, PostgresPrograms programs) throws IOException {
        for (ProcessHandle process : running) {
            if (process.parent().filter(running::contains).isEmpty()) {
                programs.run("pg_ctl.log", "pg_ctl", "kill", name, String.valueOf(process.pid()));
            }
        }
    }

    /** All server processes on this data folder, including child processes. */
    private Set<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().command().map(OrphanedServers::isServer).orElse(false))
                .filter(this::usesDataFolder)
                .collect(Collectors.toSet());
    }

    private static boolean isServer(String command) {
        String name = Path.of(command).getFileName().toString();
        return name.equals("postgres") || name.equals("postgres.exe");
    }

    private boolean usesDataFolder(ProcessHandle process) {
        if (!Files.isDirectory(PROC.resolve("self"))) {
            return isNamedByPidFile(process);
        }
        try {
            return Files.readSymbolicLink(PROC.resolve(process.pid() + "/cwd")).equals(data.toRealPath());
        } catch (IOException e) {
            // the process has ended or belongs to another user
            return false;
        }
    }

    /** The PID file has the PID in line 1 and the start time in seconds in line 3. The start time reveals a reused PID. */
    private boolean isNamedByPidFile(ProcessHandle process) {
        try {
            List<String> lines = Files.readAllLines(data.resolve("postmaster.pid"));
            Instant started = Instant.ofEpochSecond(Long.parseLong(lines.get(2).strip()));
            return process.pid() == Long.parseLong(lines.get(0).strip())
                    && process.info()
                            .startInstant()
                            .map(at -> Duration.between(at, started).abs().compareTo(TOLERANCE) < 0)
                            .orElse(false);
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            // the file is missing or was truncated by a crash, so it names no process
            return false;
        }
    }
}
