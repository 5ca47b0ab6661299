package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.hito.platform.backup.BackupFailed;
import org.hito.platform.backup.BackupFile;
import org.hito.platform.backup.BackupManifest;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.LoadBackup;
import org.hito.platform.backup.TakeBackup;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.TestClock;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Checks that a backup taken under load restores an audit log that matches its checkpoints and records the restore. */
@AtDepth(Depth.THOROUGH)
class RestoredAuditLogIT {

    @TempDir
    Path data;

    @TempDir
    Path other;

    private final AuditStream stream = AuditStream.initiative(UUID.randomUUID());
    private TamperableAuditLog auditLog;

    @BeforeEach
    void begin() {
        auditLog = new TamperableAuditLog(data);
        // many other streams, so that most checkpoints build on an earlier one
        auditLog.record(IntStream.range(0, 40)
                .mapToObj(i -> AuditStream.initiative(UUID.randomUUID()))
                .toList());
        auditLog.record(stream, "one", "two");
        auditLog.checkpoint();
    }

    @AfterEach
    void end() {
        auditLog.close();
    }

    @Test
    void backupTakenUnderLoadVerifiesAndItsRestoreReportsLostEntries() throws Exception {
        Path file = other.resolve("backup.zip");
        BackupManifest contents = whileOthersWrite(() -> new TakeBackup(auditLog.ownerCredentials(), data).to(file));
        auditLog.record(stream, "later", "later", "later");
        long last = auditLog.checkpoint().number();
        long then = auditLog.heads().get(stream.name()).seq();

        DatabaseOwnerCredentials empty = empty();
        try (BackupFile backup = BackupFile.open(file)) {
            new LoadBackup(empty).from(backup);
            backup.unpackCheckpoints(other);
        }
        var source = new DriverManagerDataSource(empty.url(), empty.owner(), empty.password());
        RestoredAuditLog restored = new RestoredAuditLog(other, source, data);

        assertThat(restored.broken()).isEmpty();
        RestoredAuditLog.Lost lost = restored.tell(contents.at(), contents.checkpoint(), "root", false);
        assertThat(isHeld(empty)).isTrue();
        long back = new ContinuityCheck(new org.springframework.jdbc.core.JdbcTemplate(source), json())
                .heads()
                .get(stream.name())
                .seq();
        assertThat(lost).isEqualTo(new RestoredAuditLog.Lost(then - back, 1));
        assertThat(lost.entries()).isGreaterThanOrEqualTo(3);
        assertThat(restored.broken()).as("going back is no alarm").isEmpty();
        assertThat(CheckpointFiles.newestFirst(other.resolve("checkpoints")))
                .extracting(it -> Long.parseLong(it.getFileName().toString().replace(".json", "")))
                .as("numbers are given once")
                .contains(contents.checkpoint())
                .allMatch(it -> it <= contents.checkpoint() || it > last)
                .anyMatch(it -> it > last);
        assertThat(new Restorations(new org.springframework.jdbc.core.JdbcTemplate(source), json(), TestClock.running())
                        .recent())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.backup()).isEqualTo(contents.at());
                    assertThat(it.lost()).isEqualTo(lost.entries());
                });
    }

    @Test
    void secondInstanceJoinsWhenNewAndAfterARestore(@TempDir Path second) throws Exception {
        assertThat(auditLog.copy(second).alarms())
                .as("an empty folder looks like a lost one")
                .isNotEmpty();
        org.springframework.util.FileSystemUtils.deleteRecursively(second.resolve("checkpoints"));
        assertThat(join(second, auditLog.ownerCredentials())).isPresent();
        assertThat(auditLog.copy(second).alarms()).isEmpty();
        assertThat(join(second, auditLog.ownerCredentials()))
                .as("it is in already")
                .isEmpty();

        Path file = other.resolve("backup.zip");
        new TakeBackup(auditLog.ownerCredentials(), data).to(file);
        auditLog.record(stream, "later", "later");
        auditLog.copy(second);
        DatabaseOwnerCredentials empty = empty();
        try (BackupFile backup = BackupFile.open(file)) {
            new LoadBackup(empty).from(backup);
            backup.unpackCheckpoints(other);
            new RestoredAuditLog(other, source(empty), data)
                    .tell(backup.contents().at(), backup.contents().checkpoint(), "root", true);
        }
        assertThat(isHeld(empty)).as("restored with --live").isFalse();
        assertThat(TamperableAuditLog.copy(second, source(empty)).alarms())
                .as("it saw what is lost")
                .isNotEmpty();

        assertThat(join(second, empty).orElseThrow().aside()).isPositive();
        assertThat(TamperableAuditLog.copy(second, source(empty)).alarms()).isEmpty();
        assertThat(join(second, empty)).isEmpty();
    }

    private static java.util.Optional<JoinInstance.Joined> join(Path folder, DatabaseOwnerCredentials database) {
        return new JoinInstance(folder, source(database)).join("root");
    }

    private static boolean isHeld(DatabaseOwnerCredentials database) {
        MessageHold hold = new MessageHold(JdbcClient.create(source(database)), entry -> {});
        hold.afterSingletonsInstantiated();
        return hold.isActive();
    }

    private static DriverManagerDataSource source(DatabaseOwnerCredentials database) {
        return new DriverManagerDataSource(database.url(), database.owner(), database.password());
    }

    @Test
    void backupFileIsOwnerOnlyAndRestoreRequiresAnEmptyDatabase() throws Exception {
        Path file = other.resolve("backup.zip");
        new TakeBackup(auditLog.ownerCredentials(), data).to(file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (BackupFile backup = BackupFile.open(file)) {
            assertThatThrownBy(() -> new LoadBackup(auditLog.ownerCredentials()).from(backup))
                    .isInstanceOf(BackupFailed.class)
                    .hasMessageContaining("is not empty");
        }
    }

    @Test
    void invalidOrMissingBackupFileIsRejected() throws Exception {
        Path text = Files.writeString(other.resolve("notes.zip"), "no backup");
        assertThatThrownBy(() -> BackupFile.open(text)).hasMessageContaining("is no backup of Hito");
        assertThatThrownBy(() -> BackupFile.open(other.resolve("none.zip"))).hasMessageContaining("There is no backup");
    }

    @Test
    void backupOfANewerVersionIsRejected() throws Exception {
        auditLog.asOwner(
                "INSERT INTO flyway_schema_history (installed_rank, version, description, type, script, installed_by, execution_time, success)"
                        + " VALUES (9999, '9999', 'later', 'SQL', 'V9999__later.sql', 'x', 1, true)");
        Path file = other.resolve("backup.zip");
        new TakeBackup(auditLog.ownerCredentials(), data).to(file);
        assertThatThrownBy(() -> BackupFile.open(file))
                .isInstanceOf(BackupFailed.class)
                .hasMessageContaining("this is the older");
    }

    private BackupManifest whileOthersWrite(java.util.function.Supplier<BackupManifest> work) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        CountDownLatch begun = new CountDownLatch(3);
        Thread[] writers = IntStream.range(0, 3)
                .mapToObj(i -> new Thread(() -> {
                    for (int n = 0; !done.get(); n++) {
                        auditLog.record(stream, "at-once");
                        if (n % 5 == i) {
                            auditLog.checkpoint();
                        }
                        begun.countDown();
                    }
                }))
                .toArray(Thread[]::new);
        for (Thread writer : writers) {
            writer.start();
        }
        begun.await();
        try {
            return work.get();
        } finally {
            done.set(true);
            for (Thread writer : writers) {
                writer.join();
            }
        }
    }

    private static DatabaseOwnerCredentials empty() throws SQLException {
        TestPostgres.Database database = TestPostgres.empty();
        return new DatabaseOwnerCredentials(
                database.url(), database.owner(), database.ownerPassword(), database.application());
    }

    private static tools.jackson.databind.json.JsonMapper json() {
        return tools.jackson.databind.json.JsonMapper.builder().build();
    }
}
