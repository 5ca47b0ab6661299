package org.hito.testing;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import org.hito.platform.database.TestServer;
import org.springframework.util.FileSystemUtils;

/**
 * Caches the database rows and files of the demo data in {@code target/test-demonstration}, so that tests need not
 * generate them again. The cache is invalid if it was made from other classes or for another start date, or, when {@code CI} is
 * set, by another build.
 */
public final class CachedDemonstration {

    private static final Path ALL = Path.of("target", "test-demonstration");

    private final Path folder;
    private final String madeOf;

    private CachedDemonstration(Path folder, String madeOf) {
        this.folder = folder;
        this.madeOf = madeOf;
    }

    static CachedDemonstration current() {
        BuildFingerprint all = new BuildFingerprint()
                .and(BuildFingerprint.mainClasses())
                .and(BuildFingerprint.path(CachedDemonstration.class.getResource("")))
                .andLibraries()
                .and(TestClock.START.toString());
        if ("true".equals(System.getenv("CI"))) {
            all.and(System.getProperty(
                    "hito.test.build", ProcessHandle.current().toString()));
        }
        return new CachedDemonstration(ALL.resolve("data"), all.hex());
    }

    /**
     * Creates the data folder for an application that has not started yet, with the demo data in its own database. If the
     * demo data are not cached yet, no folder is created and the application generates them.
     */
    public static void begin(Path data) throws IOException, SQLException {
        CachedDemonstration kept = current();
        try (FileChannel turn = kept.lock()) {
            if (kept.exists()) {
                TestServer server = TestServer.startAsInProduction(data);
                try {
                    TestPostgres.migrate(TestPostgres.database(server, TestServer.DATABASE));
                    try (Connection superuser = server.superuser(TestServer.DATABASE)) {
                        kept.restore(superuser, data);
                    }
                } finally {
                    server.stop();
                }
            }
        }
    }

    /** Takes an exclusive lock until the channel is closed. The lock is released if the process dies. */
    FileChannel lock() throws IOException {
        Files.createDirectories(ALL);
        FileChannel turn =
                FileChannel.open(Path.of(folder + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        turn.lock();
        return turn;
    }

    boolean exists() throws IOException {
        Path word = folder.resolve("made-of");
        return Files.exists(word) && Files.readString(word).equals(madeOf);
    }

    void save(Connection database, Path data) throws SQLException, IOException {
        FileSystemUtils.deleteRecursively(folder);
        new DatabaseRowFiles(folder.resolve("rows")).save(database);
        FileSystemUtils.copyRecursively(data, folder.resolve("files"));
        Files.writeString(folder.resolve("made-of"), madeOf);
    }

    void restore(Connection superuser, Path data) throws SQLException, IOException {
        new DatabaseRowFiles(folder.resolve("rows")).loadInto(superuser);
        FileSystemUtils.copyRecursively(folder.resolve("files"), data);
    }
}
