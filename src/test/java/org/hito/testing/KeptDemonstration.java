package org.hito.testing;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import org.hito.HitoApplication;
import org.hito.platform.database.TestServer;
import org.springframework.util.FileSystemUtils;

/**
 * Rows and files of the demonstration in {@code target/test-demonstration}, for whoever can begin with it instead of playing it.
 * What was made of other classes or on another day is as good as none; where {@code CI} is set, so is what another build has
 * left.
 */
public final class KeptDemonstration {

    private static final Path ALL = Path.of("target", "test-demonstration");
    private static final String COMMUNITY_ZONE = "America/Bogota";

    private final Path folder;
    private final String madeOf;

    private KeptDemonstration(Path folder, String madeOf) {
        this.folder = folder;
        this.madeOf = madeOf;
    }

    /** @param settings other than those of everybody, or nothing */
    static KeptDemonstration of(String settings, ZoneId zone) {
        MadeOf all = new MadeOf()
                .and(place(HitoApplication.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()))
                .and(place(KeptDemonstration.class.getResource("")))
                .and(libraries())
                .and(LocalDate.now(zone).toString());
        if ("true".equals(System.getenv("CI"))) {
            all.and(System.getProperty(
                    "hito.test.build", ProcessHandle.current().toString()));
        }
        String name =
                settings.isEmpty() ? "plain" : new MadeOf().and(settings).word().substring(0, 8);
        return new KeptDemonstration(ALL.resolve(name), all.word());
    }

    /** Without the browser driver, which only Failsafe has: both test levels start from the same demonstration. */
    private static String libraries() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty() && !entry.contains("driver-bundle"))
                .sorted()
                .toList()
                .toString();
    }

    private static Path place(URL of) {
        return Path.of(URI.create(of.toString()));
    }

    /**
     * Gives an application that is yet to start its data folder, with the demonstration in a database of its own. Where nobody has
     * played it yet the folder stays away, and the application plays it.
     */
    public static void begin(Path data) throws IOException, SQLException {
        KeptDemonstration kept = of("", ZoneId.of(COMMUNITY_ZONE));
        try (FileChannel turn = kept.turn()) {
            if (kept.isThere()) {
                TestServer server = TestServer.startAsAtWork(data);
                try {
                    TestPostgres.migrate(TestPostgres.database(server, TestServer.DATABASE));
                    try (Connection superuser = server.superuser(TestServer.DATABASE)) {
                        kept.give(superuser, data);
                    }
                } finally {
                    server.stop();
                }
            }
        }
    }

    /** One at a time, until it is closed; a process that dies gives its turn back. */
    FileChannel turn() throws IOException {
        Files.createDirectories(ALL);
        FileChannel turn =
                FileChannel.open(Path.of(folder + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        turn.lock();
        return turn;
    }

    boolean isThere() throws IOException {
        Path word = folder.resolve("made-of");
        return Files.exists(word) && Files.readString(word).equals(madeOf);
    }

    void take(Connection database, Path data) throws SQLException, IOException {
        FileSystemUtils.deleteRecursively(folder);
        new KeptRows(folder.resolve("rows")).take(database);
        FileSystemUtils.copyRecursively(data, folder.resolve("files"));
        Files.writeString(folder.resolve("made-of"), madeOf);
    }

    void give(Connection superuser, Path data) throws SQLException, IOException {
        new KeptRows(folder.resolve("rows")).putInto(superuser);
        FileSystemUtils.copyRecursively(folder.resolve("files"), data);
    }
}
