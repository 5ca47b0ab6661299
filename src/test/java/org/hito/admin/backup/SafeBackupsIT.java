package org.hito.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.hito.audit.Checkpoints;
import org.hito.platform.MovableClock;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.BackupFolder.StoredBackup;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.RestoredCopy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.FileSystemUtils;

/** Backups are made without any setting, and neither a damaged file nor a drill costs a good one. */
@HitoTest
@AtDepth(Depth.CI)
class SafeBackupsIT {

    @TempDir
    Path folder;

    @Autowired
    ApplicationContext context;

    @Autowired
    ConfigurableEnvironment environment;

    @Autowired
    DatabaseOwnerCredentials database;

    @Autowired
    Checkpoints checkpoints;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    private Path data;

    @BeforeEach
    void startWithoutBackups() throws IOException {
        data = ConfiguredDatabase.data(environment);
        FileSystemUtils.deleteRecursively(data.resolve("backups"));
    }

    @Test
    void anInstallationWithNoSettingsHasACheckedBackupAfterItsFirstNight() throws IOException {
        BackupFolder inData = new BackupFolder(data.resolve("backups"));
        Path earlier = good(inData.at(daysAgo(3)));
        Backups backups = BackupJob.with(context);

        backups.next();
        backups.next();

        assertThat(inData.all()).hasSize(2);
        assertThat(backups.currentStatus().at()).isAfter(daysAgo(1));
        assertThat(backups.currentStatus().failure()).as("the trial's problems").isNull();
        assertThat(backups.currentStatus().late()).isFalse();
        try (ZipFile zip = new ZipFile(inData.all().getFirst().file().toFile())) {
            assertThat(Collections.list(zip.entries()))
                    .extracting(ZipEntry::getName)
                    .isNotEmpty()
                    .noneMatch(it -> it.endsWith(earlier.getFileName().toString()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hito.backup.external=true", "spring.profiles.active=demo"})
    void noDefaultBackupIsMadeWhereNoneIsNeeded(String setting) {
        Backups backups = BackupJob.with(context, setting);

        backups.next();

        assertThat(data.resolve("backups")).doesNotExist();
        assertThat(backups.currentStatus().late()).isFalse();
    }

    @Test
    void aDefaultBackupDoesNotFillTheDiskOfTheData() {
        assertThat(context.getBean(BackupFolder.class).reserve()).isEqualTo(1L << 30);
        Backups backups =
                BackupJob.in(context, new BackupFolder(folder, folder.toFile().getTotalSpace()));

        backups.next();

        assertThat(backups.currentStatus().kept()).isZero();
        assertThat(backups.currentStatus().late()).isTrue();
        assertThat(backups.currentStatus().failure()).contains("not enough room");
    }

    @Test
    void theContextsOfTestsMakeNoBackups() {
        assertThat(context.getBean(Backups.class).currentStatus().wanted()).isFalse();
    }

    @Test
    void aDamagedFileIsNotTodaysBackupAndReplacesNoGoodOne() throws IOException {
        BackupFolder stored = new BackupFolder(folder);
        Path good = good(stored.at(daysAgo(3)));
        Files.writeString(stored.at(daysAgo(3).plusSeconds(60)), "PK");
        Path today = Files.writeString(stored.at(clock.instant()), "PK");
        clock.advance(Duration.ofMinutes(1));
        Backups backups = BackupJob.with(context, "hito.backup.folder=" + folder);

        backups.next();

        assertThat(stored.all().getFirst().file()).isNotEqualTo(today);
        assertThat(backups.damaged()).containsExactly(stored.at(daysAgo(3).plusSeconds(60)));
        assertThat(good).exists();
        assertThat(backups.currentStatus().kept()).isEqualTo(2);
    }

    @Test
    void retentionKeepsTheGoodBackupOfADayThatEndedWithADamagedOne() throws IOException {
        BackupFolder stored = new BackupFolder(folder);
        Path good = good(stored.at(daysAgo(3)));
        Files.writeString(stored.at(daysAgo(3).plusSeconds(60)), "PK");

        BackupJob.with(context, "hito.backup.folder=" + folder).next();

        assertThat(good).exists();
    }

    @Test
    void aBackupThatCannotBeRestoredIsDeletedAndDoesNotCount() throws SQLException {
        Path good = good(new BackupFolder(folder).at(daysAgo(3)));
        Backups backups = BackupJob.with(context, "hito.backup.folder=" + folder);
        sql("ALTER TABLE program_version ADD COLUMN added_by_hand int");
        try {
            backups.next();
        } finally {
            sql("ALTER TABLE program_version DROP COLUMN added_by_hand");
        }

        assertThat(folder.toFile().list()).containsOnly(good.getFileName().toString(), "evidence");
        assertThat(backups.currentStatus().at()).isEqualTo(daysAgo(3));
        assertThat(backups.currentStatus().failure()).isNotNull();
    }

    @Test
    void aDrillLeavesTheLiveFolderAsItIs() {
        BackupFolder live = new BackupFolder(folder);
        Path first = good(live.at(daysAgo(3)));
        Path second = good(live.at(daysAgo(3).plusSeconds(60)));
        Backups backups = BackupJob.with(context, "hito.backup.folder=" + folder);

        try (var _ = new RestoredCopy(context)) {
            backups.next();
            assertThat(live.all()).extracting(StoredBackup::file).containsExactly(second, first);
            assertThat(backups.currentStatus().late()).isFalse();
        }
    }

    private Instant daysAgo(int days) {
        return calendar.at(calendar.today().minusDays(days), LocalTime.NOON);
    }

    private Path good(Path file) {
        checkpoints.make();
        new TakeBackup(database, data).to(file);
        return file;
    }

    private void sql(String sql) throws SQLException {
        try (Connection owner = database.connect();
                Statement statement = owner.createStatement()) {
            statement.execute(sql);
        }
    }
}
