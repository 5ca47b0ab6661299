package org.hito.admin.backup;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.List;
import org.hito.audit.JoinInstance;
import org.hito.audit.RestoredAuditLog;
import org.hito.identity.password.AdministratorReset;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.BackupManifest;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.platform.startup.UnknownSettingsCheck;
import org.hito.platform.startup.UtcZoneInitializer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Implements the command-line commands that run without starting the application, such as making, checking and
 * restoring a backup. They read the same settings as the server.
 */
public final class BackupCommands {

    private final ConfigurableEnvironment environment;

    /** An empty Spring configuration, used to load the settings without the application. */
    static class Settings {}

    private BackupCommands(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /** @param arguments settings from the command line, such as {@code --hito.data-dir=data} */
    public static BackupCommands with(List<String> arguments) {
        SpringApplication application = new SpringApplication(Settings.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setInitializers(List.of(new UtcZoneInitializer(), new UnknownSettingsCheck()));
        application.setRegisterShutdownHook(false);
        try (var context = application.run(arguments.toArray(String[]::new))) {
            return new BackupCommands(context.getEnvironment());
        }
    }

    public String backup(Path folder) {
        Path file = new BackupFolder(folder).now();
        Path data = ConfiguredDatabase.data(environment);
        try (ConfiguredDatabase database = ConfiguredDatabase.open(environment)) {
            BackupManifest contents = new TakeBackup(database.owned(), data).to(file);
            return contents.checkpoint() == 0
                    ? "%s holds the database as of %s: %d rows, %d KB. It has no checkpoints, because %s has none and the database has recorded none."
                            .formatted(file, contents.at(), contents.rows(), kilobytes(file), data)
                    : "%s holds everything as of %s: %d rows, %d KB, checkpoint %d from %s."
                            .formatted(
                                    file, contents.at(), contents.rows(), kilobytes(file), contents.checkpoint(), data);
        }
    }

    private static long kilobytes(Path file) {
        return file.toFile().length() / 1024;
    }

    public Outcome check(Path file) {
        return new CheckBackup(environment).of(file);
    }

    /**
     * @param replace whether existing embedded data may be moved aside
     * @param live whether the restored copy may send messages without an administrator's confirmation
     */
    public Outcome restore(Path file, boolean replace, boolean live) {
        return new RestoreBackup(environment, replace, live).from(file);
    }

    /** For a database that another tool has restored or copied. */
    public String holdMessages() {
        try (ConfiguredDatabase database = ConfiguredDatabase.open(environment);
                HikariDataSource source = RestoreBackup.source(database.owned())) {
            new RestoredAuditLog(ConfiguredDatabase.data(environment), source, null)
                    .holdMessages(System.getProperty("user.name", ""));
            return RestoreBackup.HELD + " If Hito is running on this database, restart it.";
        }
    }

    public String resetAdministrator(String username) {
        try (ConfiguredDatabase database = ConfiguredDatabase.open(environment);
                HikariDataSource source = RestoreBackup.source(database.owned())) {
            AdministratorReset.Reset reset = new AdministratorReset(ConfiguredDatabase.data(environment), source)
                    .reset(username, System.getProperty("user.name", ""));
            String link = new PublicUrl(environment).of(reset.path());
            return "Open this link within %d minutes to choose a new password. It works once.%n%s%nPasskeys removed: %d. Administrators and auditors will see this reset."
                    .formatted(AdministratorReset.LIFETIME.toMinutes(), link, reset.removedPasskeys());
        }
    }

    /** For a second instance on the same database: when it is new, and after another one has restored a backup. */
    public String join() {
        Path data = ConfiguredDatabase.data(environment);
        try (ConfiguredDatabase database = ConfiguredDatabase.open(environment);
                HikariDataSource source = RestoreBackup.source(database.owned())) {
            return new JoinInstance(data, source)
                    .join(System.getProperty("user.name", ""))
                    .map(it ->
                            "This instance keeps checkpoints in %s from number %d on; %d that were newer than a restored backup were moved aside."
                                    .formatted(data, it.checkpoint(), it.aside()))
                    .orElse("This instance already keeps matching checkpoints in %s: there is nothing to do."
                            .formatted(data));
        }
    }
}
