package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.Checkpoints.Signer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Checks that entries appended by the database's owner are detected: they can be chained correctly, but not signed with
 * Hito's key.
 */
class AppendedByOwnerTest {

    @TempDir
    Path data;

    @TempDir
    Path other;

    private final AuditStream stream = AuditStream.initiative(UUID.randomUUID());
    private final AuditStream second = AuditStream.initiative(UUID.randomUUID());
    private TamperableAuditLog auditLog;

    @BeforeEach
    void begin() {
        auditLog = new TamperableAuditLog(data);
        auditLog.record(stream, "one", "two");
        auditLog.record(second, "one");
        auditLog.checkpoint();
    }

    @AfterEach
    void end() {
        auditLog.close();
    }

    @Test
    void untamperedLogRaisesNoAlarm() {
        auditLog.record(stream, "three");
        auditLog.record(List.of(stream, second));
        quiet();
        auditLog.start();
        auditLog.record(stream, "five");
        auditLog.checkpoint();
        quiet();
    }

    @Test
    void forgedLastEntryIsDetectedByTheNextCheckpoint() {
        auditLog.append(stream, "forged");
        auditLog.checkpoint();
        named(3);
    }

    @Test
    void forgedEntryIsDetectedByAFullCheckAndStillReportedTenCheckpointsLater() {
        auditLog.record(stream, "three");
        auditLog.append(stream, "forged", "forged");
        assertThat(auditLog.verdicts())
                .flatMap(Verdict::problems)
                .containsExactly(new Problem(4, Flaw.NOT_SIGNED), new Problem(5, Flaw.NOT_SIGNED));
        later();
        named(4);
    }

    @Test
    void forgedEntryIsDetectedWhenGenuineEntriesFollowIt() {
        auditLog.append(stream, "forged");
        auditLog.record(stream, "four", "five");
        auditLog.checkpoint();
        named(3);
        later();
        named(3);
    }

    @Test
    void forgedStreamIsDetected() {
        AuditStream made = AuditStream.initiative(UUID.randomUUID());
        auditLog.append(made, "forged");
        auditLog.checkpoint();
        assertThat(auditLog.alarms())
                .extracting(AuditLogAlarm::stream, AuditLogAlarm::seq, AuditLogAlarm::flaw)
                .containsExactly(tuple(made.name(), 1L, Flaw.NOT_SIGNED));
    }

    @Test
    void streamVerifiesAgainOnlyAfterTheForgedEntryIsRemoved() {
        List<Map<String, Object>> before = auditLog.rows(stream);
        auditLog.append(stream, "forged");
        auditLog.checkpoint();
        assertThat(auditLog.verdicts()).filteredOn(Verdict::whole).hasSize(1);
        auditLog.restoreRows(stream, before);
        assertThat(auditLog.verdicts()).isNotEmpty().allMatch(Verdict::whole);
        auditLog.record(stream, "three");
        auditLog.append(stream, "forged");
        auditLog.checkpoint();
        assertThat(auditLog.alarms()).extracting(AuditLogAlarm::seq).containsExactly(3L, 4L);
    }

    @Test
    void deletedOrChangedSignatureIsDetected() {
        auditLog.record(stream, "three");
        auditLog.asOwner("DELETE FROM audit_commit WHERE stream = ? AND last = 3", stream.name());
        auditLog.record(second, "two");
        auditLog.asOwner(
                "UPDATE audit_commit SET signature = set_byte(signature, 9, 255 - get_byte(signature, 9)) WHERE stream = ? AND last = 2",
                second.name());
        auditLog.checkpoint();
        assertThat(auditLog.alarms())
                .extracting(AuditLogAlarm::stream, AuditLogAlarm::seq, AuditLogAlarm::flaw)
                .containsExactlyInAnyOrder(
                        tuple(stream.name(), 3L, Flaw.NOT_SIGNED), tuple(second.name(), 2L, Flaw.NOT_SIGNED));
    }

    /** This lets many commits be verified with few signature checks. */
    @Test
    void lastSignatureCoversAllConsecutiveEntriesOfAnInstance() {
        auditLog.record(stream, "three", "four", "five");
        auditLog.asOwner("DELETE FROM audit_commit WHERE stream = ? AND last < 5", stream.name());
        quiet();
        auditLog.record(stream, "six");
        auditLog.append(stream, "forged");
        auditLog.record(stream, "eight", "nine");
        auditLog.checkpoint();
        named(7);
    }

    @Test
    void entriesCoveredByACheckpointNeedNoSignature() {
        auditLog.asOwner("DELETE FROM audit_commit");
        auditLog.record(stream, "three");
        quiet();
    }

    @Test
    void forgedInstanceIsListedAsASignerWithItsFirstEntry() {
        auditLog.record(stream, "three");
        auditLog.checkpoint();
        assertThat(auditLog.signers()).hasSize(1);
        auditLog.appendAsCopy(other, stream, "forged");
        auditLog.verdicts();
        assertThat(auditLog.signers()).hasSize(2);
        later();
        auditLog.start();
        assertThat(auditLog.signers())
                .hasSize(2)
                .extracting(Signer::stream, Signer::seq)
                .endsWith(tuple(stream.name(), 4L));
    }

    @Test
    void unsignedEntriesOfAnEarlierVersionAreAcceptedOnlyOnce() throws IOException {
        Path last = CheckpointFiles.newestFirst(data.resolve("checkpoints")).get(0);
        asSignedBefore(last);
        auditLog.append(stream, "three", "four");
        auditLog.start();
        quiet();
        auditLog.append(stream, "forged");
        auditLog.start();
        named(5);
    }

    /** Rewrites the last checkpoint in the format of the versions that did not sign commits. */
    private void asSignedBefore(Path last) throws IOException {
        CheckpointFiles files = new CheckpointFiles(
                data, tools.jackson.databind.json.JsonMapper.builder().build());
        SignedCheckpoint now = java.util.Objects.requireNonNull(files.read(last));
        Files.delete(last);
        var statement = SignedCheckpoint.statement(
                now.number(),
                now.told().at(),
                now.statement().path("previous").asString(),
                now.listsAll() ? null : now.lastFullNumber(),
                now.heads(),
                List.of(),
                List.of(),
                false);
        statement.remove("signers");
        files.write(now.number(), statement);
        auditLog.asOwner("ALTER TABLE audit_checkpoint DISABLE TRIGGER USER");
        auditLog.asOwner("DELETE FROM audit_checkpoint WHERE number = ?", now.number());
    }

    @Test
    void lostCheckpointFolderRaisesExactlyOneAlarm() throws IOException {
        auditLog.record(stream, "three");
        FileSystemUtils.deleteRecursively(data.resolve("checkpoints"));
        auditLog.record(stream, "four");
        auditLog.record(second, "two");
        auditLog.checkpoint();
        auditLog.record(stream, "five");
        auditLog.checkpoint();
        assertThat(auditLog.alarms()).extracting(AuditLogAlarm::flaw).containsExactly(Flaw.CHECKPOINTS_LOST);
        auditLog.append(stream, "forged");
        auditLog.checkpoint();
        assertThat(auditLog.alarms())
                .extracting(AuditLogAlarm::flaw)
                .containsExactly(Flaw.CHECKPOINTS_LOST, Flaw.NOT_SIGNED);
    }

    /** One inserted row can fake a lost checkpoint. That must not suppress the other alarms. */
    @Test
    void checkpointForgedInTheDatabaseDoesNotHideAForgedEntry() {
        auditLog.append(stream, "forged");
        auditLog.asOwner(
                "INSERT INTO audit_checkpoint SELECT public_key, number + 50, hash, at FROM audit_checkpoint ORDER BY number DESC LIMIT 1");
        auditLog.checkpoint();
        assertThat(auditLog.alarms())
                .extracting(AuditLogAlarm::flaw)
                .containsExactly(Flaw.CHECKPOINTS_LOST, Flaw.NOT_SIGNED);
    }

    private void later() {
        for (int i = 0; i < 10; i++) {
            auditLog.record(stream, "more");
            auditLog.record(second, "more");
            auditLog.checkpoint();
        }
        auditLog.start();
    }

    private void quiet() {
        assertThat(auditLog.verdicts()).isNotEmpty().allMatch(Verdict::whole);
        auditLog.checkpoint();
        assertThat(auditLog.alarms()).isEmpty();
    }

    private void named(long seq) {
        assertThat(auditLog.alarms())
                .extracting(AuditLogAlarm::stream, AuditLogAlarm::seq, AuditLogAlarm::flaw)
                .containsExactly(tuple(stream.name(), seq, Flaw.NOT_SIGNED));
        assertThat(auditLog.verdicts())
                .filteredOn(it -> !it.whole())
                .singleElement()
                .satisfies(it -> assertThat(it.problems().get(0)).isEqualTo(new Problem(seq, Flaw.NOT_SIGNED)));
    }
}
