package org.hito.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.Checkpoints;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.database.ConfiguredDatabase;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.FileSystemUtils;

/** Nightly backups store each evidence file once, and keep it as long as any of them needs it. */
@HitoTest
@AtDepth(Depth.THOROUGH)
class NightlyBackupsIT {

    @TempDir
    Path folder;

    @Autowired
    CreationFixture fixture;

    @Autowired
    DatabaseOwnerCredentials database;

    @Autowired
    Checkpoints checkpoints;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    ApplicationContext context;

    @Autowired
    ConfigurableEnvironment environment;

    @Test
    void thinningDeletesOnlyTheEvidenceThatNoKeptBackupNeeds() throws Exception {
        BackupFolder backupFolder = new BackupFolder(folder);
        Stage stage = fixture.registered();
        fixture.upload(stage);
        Instant noon = calendar.at(calendar.today(), LocalTime.NOON).minus(Duration.ofDays(3));
        Path thinned = backupFolder.at(noon);
        Path kept = backupFolder.at(noon.plusSeconds(60));
        Path onlyInThinned = backUpWithOneMore(stage, "thinned", thinned);
        Path onlyInKept = backUpWithOneMore(stage, "kept", kept);
        Path onlyInRenamed = backUpWithOneMore(stage, "renamed", folder.resolve("year-end.keep"));
        assertThat(evidenceFiles()).as("two equal uploads and three others").isEqualTo(4);

        Path unreadable = Files.writeString(folder.resolve("half-copied.zip"), "PK");
        Path aside = Files.move(thinned, folder.resolve("aside.part"));
        backupFolder.deleteUnusedEvidence();
        assertThat(onlyInThinned).as("the unreadable backup may need it").exists();
        Files.delete(unreadable);
        Files.move(aside, thinned);

        Path shared;
        try (Stream<Path> files = Files.walk(folder.resolve("evidence"))) {
            shared = files.filter(it -> it.toFile().length() > 20 && Files.isRegularFile(it))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] original = Files.readAllBytes(shared);
        Files.writeString(shared, "damaged");

        Backups backups = BackupJob.with(context, "hito.backup.folder=" + folder);
        backups.next();

        assertThat(backupFolder.all()).hasSize(2);
        assertThat(thinned).doesNotExist();
        assertThat(onlyInThinned).doesNotExist();
        assertThat(onlyInKept).hasContent("kept");
        assertThat(onlyInRenamed).hasContent("renamed");
        assertThat(shared).as("a damaged copy is replaced").hasBinaryContent(original);
        assertThat(evidenceFiles()).isEqualTo(3);
        assertThat(backups.currentStatus().failure()).isNull();

        sql("UPDATE document SET name = 'confidential.pdf'");
        Files.delete(backupFolder.all().get(0).file());
        backups.next();

        assertThat(backupFolder.all()).as("a backup with problems is kept").hasSize(2);
        assertThat(backups.currentStatus().late()).isTrue();
        assertThat(backups.currentStatus().failure()).contains("type 'file'").doesNotContain("confidential");
    }

    @Test
    void withoutUsableBinariesTheCheckSaysSoAndOldBackupsAreStillThinned(@TempDir Path backupsAt) throws Exception {
        BackupFolder backupFolder = new BackupFolder(backupsAt);
        Path data = ConfiguredDatabase.data(environment);
        Instant noon = calendar.at(calendar.today(), LocalTime.NOON).minus(Duration.ofDays(3));
        checkpoints.make();
        new TakeBackup(database, data).to(backupFolder.at(noon));
        new TakeBackup(database, data).to(backupFolder.at(noon.plusSeconds(60)));
        Path binaries = Files.createDirectories(data.resolve("postgres")).resolve("binaries");
        FileSystemUtils.deleteRecursively(binaries);
        Files.writeString(binaries, "not a folder");
        Backups backups = BackupJob.with(context, "hito.backup.folder=" + backupsAt);

        try {
            backups.next();
        } finally {
            Files.delete(binaries);
        }

        assertThat(backupFolder.at(noon)).doesNotExist();
        assertThat(backupFolder.all()).hasSize(2);
        assertThat(backups.currentStatus().late()).isTrue();
        assertThat(backups.currentStatus().failure()).contains("complete and readable", "could not restore it");
    }

    /** @return the stored evidence file that only this backup needs */
    private Path backUpWithOneMore(Stage stage, String content, Path file) throws SQLException {
        UUID id = UUID.randomUUID();
        String sha256 = DigestUtils.sha256Hex(content);
        sql(
                "INSERT INTO document (id, initiative, name, media_type, size, sha256, content, uploaded_by, uploaded_at)"
                        + " VALUES (?, ?, 'note.txt', 'text/plain', ?, ?, ?, ?, past_change())",
                id,
                stage.initiative(),
                content.length(),
                sha256,
                content.getBytes(StandardCharsets.UTF_8),
                stage.director());
        checkpoints.make();
        new TakeBackup(database, Path.of(environment.getRequiredProperty("hito.data-dir"))).sharingEvidence(file);
        sql("DELETE FROM document WHERE id = ?", id);
        sql("DELETE FROM hito_was.document WHERE id = ?", id);
        return folder.resolve("evidence/" + sha256.substring(0, 2) + "/" + sha256);
    }

    private long evidenceFiles() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("evidence"))) {
            return files.filter(it -> it.getFileName().toString().length() == 64)
                    .count();
        }
    }

    private void sql(String sql, Object... values) throws SQLException {
        try (Connection owner = database.connect();
                PreparedStatement statement = owner.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.execute();
        }
    }
}
