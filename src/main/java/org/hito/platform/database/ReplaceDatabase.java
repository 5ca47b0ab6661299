package org.hito.platform.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.hito.platform.SystemTime;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.startup.DemoByDefault;
import org.hito.platform.startup.StartupRefused;
import org.springframework.core.env.Environment;

/**
 * Replaces the configured database and the audit log's checkpoint files with a backup's, while Hito is not running. For
 * the embedded database it creates a new server and moves the old data aside. An external database must be empty.
 */
public final class ReplaceDatabase {

    private static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final Environment environment;
    private final boolean replace;

    /** @param replace whether existing data may be moved aside */
    public ReplaceDatabase(Environment environment, boolean replace) {
        this.environment = environment;
        this.replace = replace;
    }

    public interface Loader {
        /** @param folder the folder for files stored outside the database: {@code checkpoints} */
        void fill(DatabaseOwnerCredentials empty, Path folder) throws IOException, SQLException;
    }

    /** @return the location of the old data, if there were any */
    public Path with(Loader loader) {
        Path data = ConfiguredDatabase.data(environment);
        try (DataFolder held = DataFolder.acquire(data)) {
            StagedData next = new StagedData(data);
            next.resume();
            Path parts = next.begin();
            try {
                fill(held, parts, loader);
            } catch (IOException | SQLException | RuntimeException e) {
                next.discard();
                throw e;
            }
            String former = "before-" + MOMENT.format(SystemTime.now());
            next.moveIn(former);
            return data.resolve(former);
        } catch (IOException | SQLException e) {
            throw new StartupRefused(
                    "The data in %s stay as they were, because the others could not be brought in: %s"
                            .formatted(data, e.getMessage()),
                    e);
        }
    }

    private void fill(DataFolder held, Path parts, Loader loader) throws IOException, SQLException {
        if (DemoByDefault.hasExternalDatabase(environment)) {
            loader.fill(ConfiguredDatabase.named(environment), parts);
            return;
        }
        Path place = held.resolve("postgres");
        if (Files.exists(place.resolve("data")) && !replace) {
            throw new StartupRefused(
                    "The folder %s is not empty, a community lives in it: add --replace to put the backup in its place. What is there now is kept beside it."
                            .formatted(held.resolve("")));
        }
        DataFolder.createPrivate(place);
        RunningServer.during(
                EmbeddedDatabase.programs(place),
                parts.resolve("postgres"),
                EmbeddedDatabase.SETTINGS,
                EmbeddedDatabase.passwords(place),
                database -> loader.fill(database, parts));
    }
}
