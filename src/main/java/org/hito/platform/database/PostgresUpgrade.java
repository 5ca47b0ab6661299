package org.hito.platform.database;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.backup.BackupFile;
import org.hito.platform.backup.LoadBackup;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.startup.StartupRefused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades data written by an older major version of PostgreSQL, which the bundled version cannot open. The old binaries,
 * which are still in the data folder, export the data and the new ones import them. The old data are not deleted.
 */
final class PostgresUpgrade {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresUpgrade.class);
    private static final Pattern MAJOR = Pattern.compile("PostgreSQL (\\d+)");

    private final Path root;
    private final Path place;
    private final EmbeddedDatabasePasswords embeddedDatabasePasswords;
    private final Map<String, String> settings;

    /** @param root the data folder */
    PostgresUpgrade(Path root, EmbeddedDatabasePasswords embeddedDatabasePasswords, Map<String, String> settings) {
        this.root = root;
        this.place = root.resolve("postgres");
        this.embeddedDatabasePasswords = embeddedDatabasePasswords;
        this.settings = settings;
    }

    void upgradeTo(PostgresPrograms programs) throws IOException, SQLException {
        Path version = place.resolve("data/PG_VERSION");
        if (!Files.exists(version)) {
            return;
        }
        String old = Files.readString(version).strip();
        String current = major(programs).orElse(old);
        if (old.equals(current)) {
            return;
        }
        if (Integer.parseInt(old) > Integer.parseInt(current)) {
            throw new StartupRefused(
                    "The data in %s are of PostgreSQL %s, and this Hito brings PostgreSQL %s: start the newer Hito that made them."
                            .formatted(place, old, current));
        }
        LOG.info("Upgrading the database from PostgreSQL {} to {}", old, current);
        PostgresPrograms former = programsOf(old);
        StagedData next = new StagedData(root);
        Path parts = next.begin();
        try {
            Path copy = parts.resolve("all.zip");
            RunningServer.during(
                    former,
                    place,
                    settings,
                    embeddedDatabasePasswords,
                    it -> new TakeBackup(it, root).beforeUpgrade(copy));
            RunningServer.during(programs, parts.resolve("postgres"), settings, embeddedDatabasePasswords, it -> {
                try (BackupFile file = BackupFile.open(copy)) {
                    new LoadBackup(it).withoutUpgrade(file);
                }
            });
            Files.delete(copy);
        } catch (IOException | SQLException | RuntimeException e) {
            next.discard();
            throw e;
        }
        String kept = "postgresql-" + old;
        next.moveIn(kept);
        LOG.info(
                "The PostgreSQL upgrade is complete. The old database is kept in {}; delete it after you have checked that Hito works.",
                root.resolve(kept));
    }

    private PostgresPrograms programsOf(String major) throws IOException {
        File[] found = place.resolve("binaries").toFile().listFiles(File::isDirectory);
        for (File home : found == null ? new File[0] : found) {
            PostgresPrograms programs = new PostgresPrograms(home.toPath(), place);
            if (major(programs).filter(major::equals).isPresent()) {
                return programs;
            }
        }
        throw new StartupRefused(
                "The data in %s are of PostgreSQL %s, whose programs are missing in %s: start the Hito of before, make a backup with it, and restore that with this one."
                        .formatted(place, major, place.resolve("binaries")));
    }

    /** Reads the major version from the first line of {@code postgres.bki}. */
    private static Optional<String> major(PostgresPrograms programs) throws IOException {
        Path beginning = programs.home().resolve("share/postgresql/postgres.bki");
        if (!Files.exists(beginning)) {
            return Optional.empty();
        }
        try (BufferedReader lines = Files.newBufferedReader(beginning, StandardCharsets.ISO_8859_1)) {
            Matcher matcher = MAJOR.matcher(String.valueOf(lines.readLine()));
            return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
        }
    }
}
