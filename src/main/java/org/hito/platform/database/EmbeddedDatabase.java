package org.hito.platform.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.startup.StartupRefused;

/**
 * An embedded PostgreSQL in the data folder, running from {@link #open} to {@link #close}. It has a superuser, the role
 * {@code hito_owner} that owns the database {@code hito}, and the role {@code hito_app} that may only connect to it.
 */
final class EmbeddedDatabase implements AutoCloseable {

    static final String DATABASE = RunningServer.DATABASE;
    static final String OWNER = RunningServer.OWNER;
    static final String APPLICATION = RunningServer.APPLICATION;

    private static final int ANSWER_MILLIS = 2_000;

    /** Settings enforced at every start, because this database holds production data. */
    static final Map<String, String> SETTINGS = Map.of(
            "fsync", "on",
            "synchronous_commit", "on",
            "full_page_writes", "on",
            "max_connections", "50",
            "listen_addresses", "127.0.0.1",
            "unix_socket_directories", "",
            "password_encryption", "scram-sha-256",
            "jit", "off",
            "log_checkpoints", "off");

    private final DataFolder folder;
    private final RunningServer running;
    private boolean closed;

    private EmbeddedDatabase(DataFolder folder, RunningServer running) {
        this.folder = folder;
        this.running = running;
    }

    static EmbeddedDatabase open(Path dataDirectory) {
        return open(dataDirectory, SETTINGS);
    }

    static EmbeddedDatabase open(Path dataDirectory, Map<String, String> settings) {
        DataFolder folder = DataFolder.acquire(dataDirectory);
        try {
            return start(folder, settings);
        } catch (IOException | SQLException e) {
            folder.close();
            throw new StartupRefused(
                    "The embedded PostgreSQL in %s does not start: %s"
                            .formatted(folder.resolve("postgres"), e.getMessage()),
                    e);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    private static EmbeddedDatabase start(DataFolder folder, Map<String, String> settings)
            throws IOException, SQLException {
        Path place = folder.resolve("postgres");
        DataFolder.createPrivate(place);
        new StagedData(folder.resolve("")).resume();
        EmbeddedDatabasePasswords embeddedDatabasePasswords = passwords(place);
        PostgresPrograms programs = programs(place);
        new PostgresUpgrade(folder.resolve(""), embeddedDatabasePasswords, settings).upgradeTo(programs);
        return new EmbeddedDatabase(folder, RunningServer.start(programs, place, settings, embeddedDatabasePasswords));
    }

    static PostgresPrograms programs(Path place) throws IOException {
        UnusableBinaries.ofPath(
                        System.getProperty("os.name"), place.toAbsolutePath().toString())
                .ifPresent(it -> {
                    throw new StartupRefused(it);
                });
        return new PostgresPrograms(PostgresBinaries.unpackInto(place.resolve("binaries")), place);
    }

    static EmbeddedDatabasePasswords passwords(Path place) throws IOException {
        Path file = place.resolve("passwords.properties");
        if (Files.exists(place.resolve("data")) && !Files.exists(file)) {
            throw new StartupRefused(
                    "The passwords of the database are missing: bring back %s from a backup.".formatted(file));
        }
        return EmbeddedDatabasePasswords.readOrCreate(file);
    }

    Connection connect(String user, String database) throws SQLException {
        return running.connect(user, database);
    }

    DatabaseOwnerCredentials owned() {
        return running.owned();
    }

    String url(String database) {
        return running.url(database);
    }

    String password(String user) {
        return running.password(user);
    }

    /** Whether the server's port accepts connections. It also does during recovery. */
    boolean listens() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), running.port()), ANSWER_MILLIS);
            return true;
        } catch (IOException away) {
            return false;
        }
    }

    /** Restarts a server that has stopped on its own. Callers waiting for a connection then get one. */
    synchronized boolean restart() throws IOException {
        return !closed && running.server().startAgain(running.port());
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            running.server().stop();
        } finally {
            folder.close();
        }
    }
}
