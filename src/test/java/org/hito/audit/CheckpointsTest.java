package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.AuditLogVerifier.Run;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that checkpoints (signed snapshots of the audit log's hashes, stored outside the database) reveal tampering by
 * the database's owner, however old, and raise no false alarms.
 */
class CheckpointsTest {

    @TempDir
    Path data;

    final AuditStream stream = AuditStream.initiative(UUID.randomUUID());
    final AuditStream other = AuditStream.initiative(UUID.randomUUID());
    TamperableAuditLog trail;

    @BeforeEach
    void begin() {
        trail = new TamperableAuditLog(data);
        trail.record(stream, "one", "two", "three");
        trail.record(other, "one");
    }

    @AfterEach
    void end() {
        trail.close();
    }

    @Test
    void checkpointIsCreatedOnlyAfterNewEntriesAndCitesThePreviousHash() throws IOException {
        var first = trail.checkpoint();
        assertThat(trail.checkpoint()).isEqualTo(first);
        trail.record(stream, "four");
        var second = trail.checkpoint();
        assertThat(second.number()).isEqualTo(first.number() + 1);
        assertThat(Files.readString(file(second.number()))).contains(first.hash());
        quiet();
    }

    @Test
    void rewrittenStreamIsStillReportedTenCheckpointsLater() {
        trail.checkpoint();
        trail.rewrite(stream, 0, "uno", "dos", "tres");
        for (int i = 0; i < 10; i++) {
            trail.record(stream, "more");
            trail.record(other, "more");
            trail.checkpoint();
        }
        trail.start();
        named(3, Flaw.CHECKPOINT_DIFFERS);
    }

    @Test
    void rewriteOfEntriesNewerThanTheLastCheckpointIsDetected() {
        trail.checkpoint();
        trail.record(stream, "four", "five");
        trail.rewrite(stream, 3, "quatro", "cinco");
        assertThat(broken()).containsExactly(stream.name());
        trail.start();
        named(4, Flaw.CHECKPOINT_DIFFERS);
    }

    @Test
    void partlyRewrittenStreamIsProvedUpToTheLastMatchingCheckpoint() {
        trail.checkpoint();
        trail.record(stream, "four", "five");
        trail.checkpoint();
        trail.record(stream, "six", "seven");
        trail.checkpoint();
        trail.rewrite(stream, 3, "quatro", "five", "six", "seven");
        trail.start();
        named(7, Flaw.CHECKPOINT_DIFFERS);
        assertThat(trail.provedBefore(stream, 7)).isEqualTo(3);
        trail.rewrite(stream, 0, "uno", "two", "three", "quatro", "five", "six", "seven");
        assertThat(trail.provedBefore(stream, 7)).isZero();
    }

    @Test
    void truncatedEntriesAreDetectedAfterARestart() {
        trail.rewrite(stream, 1);
        trail.start();
        named(2, Flaw.END_CUT);
        assertThat(trail.verdicts())
                .flatMap(Verdict::problems)
                .as("each that is missing, and no other")
                .containsExactly(new Problem(2, Flaw.END_CUT), new Problem(3, Flaw.END_CUT));
        assertThat(trail.verdicts()).flatMap(Verdict::runs).containsExactly(new Run(2, 3, Flaw.END_CUT));
    }

    @Test
    void replacedLastEntryIsReportedButNotItsPredecessor() {
        trail.checkpoint();
        trail.record(stream, "four");
        trail.rewrite(stream, 3);
        trail.start();
        trail.record(stream, "anew");
        named(4, Flaw.END_CUT);
        assertThat(trail.verdicts())
                .flatMap(Verdict::problems)
                .extracting(Problem::seq)
                .containsOnly(4L);
    }

    /** An attacker with access to the database may also be able to write to the folder. */
    @Test
    void runningInstanceDetectsTruncationEvenIfTheHeadLogsAreEmptied() throws IOException {
        trail.checkpoint();
        trail.record(stream, "four", "five");
        trail.rewrite(stream, 3);
        try (DirectoryStream<Path> lines = Files.newDirectoryStream(data.resolve("checkpoints"), "heads-*")) {
            for (Path file : lines) {
                Files.writeString(file, "");
            }
        }
        trail.record(stream, "anew");
        trail.checkpoint();
        named(5, Flaw.END_CUT);
    }

    @Test
    void uncleanShutdownIsDetectedAtTheNextStart() {
        assertThat(trail.run()).isEmpty();
        trail.end();
        assertThat(trail.run()).isEmpty();
        var last = trail.checkpoint();
        trail.record(stream, "four");

        assertThat(trail.run()).contains(last);
        trail.end();
        assertThat(trail.run()).isEmpty();
        quiet();
    }

    @Test
    void deletedStreamIsDetected() {
        trail.checkpoint();
        trail.rewrite(stream, 0);
        trail.asOwner("DELETE FROM audit_stream WHERE name = ?", stream.name());
        trail.checkpoint();
        named(1, Flaw.END_CUT);
    }

    @Test
    void changedValuesOfOldEntriesRaiseAnAlarmAfterAFullCheck() {
        trail.checkpoint();
        trail.asOwner("UPDATE audit_value SET data = '{\"x\":1}' WHERE stream = ? AND seq = 2", stream.name());
        trail.verdicts();
        trail.start();
        named(2, Flaw.DATA_CHANGED);
    }

    @Test
    void restoredValueResolvesItsAlarmAndASecondChangeRaisesANewOne() {
        trail.checkpoint();
        String was = trail.values(stream, 2);
        change("{\"x\":1}");
        assertThat(broken()).containsExactly(stream.name());
        named(2, Flaw.DATA_CHANGED);
        change(was);
        assertThat(trail.verdicts()).isNotEmpty().allMatch(Verdict::whole);
        trail.start();
        assertThat(trail.verdicts()).flatMap(Verdict::mended).singleElement().satisfies(it -> {
            assertThat(it.seq()).isEqualTo(2);
            assertThat(it.mended()).isNotNull();
        });
        change("{\"x\":1}");
        assertThat(broken()).containsExactly(stream.name());
        trail.start();
        assertThat(trail.alarms()).extracting(AuditLogAlarm::stands).containsExactly(false, true);
    }

    @Test
    void rewrittenStreamVerifiesAgainOnlyWithItsOriginalEntries() {
        trail.checkpoint();
        trail.record(stream, "four");
        List<Map<String, Object>> before = trail.rows(stream);
        trail.rewrite(stream, 0, "uno", "dos");
        assertThat(broken()).containsExactly(stream.name());
        trail.checkpoint();
        trail.rewrite(stream, 0, "uno", "dos", "tres", "quatro", "cinco");
        trail.start();
        assertThat(broken()).containsExactly(stream.name());
        trail.restoreRows(stream, before);
        assertThat(broken()).isEmpty();
        trail.rewrite(stream, 0, "uno", "dos", "tres", "quatro");
        assertThat(broken()).as("it is signed again").containsExactly(stream.name());
    }

    private void change(String values) {
        trail.asOwner("UPDATE audit_value SET data = ? WHERE stream = ? AND seq = 2", values, stream.name());
    }

    @Test
    void lostCheckpointFolderRaisesAnAlarmThatSurvivesRestarts() throws IOException {
        trail.checkpoint();
        FileSystemUtils.deleteRecursively(data.resolve("checkpoints"));
        trail.start();
        trail.record(stream, "four");
        trail.checkpoint();
        trail.start();
        assertThat(flaws()).containsExactly(Flaw.CHECKPOINTS_LOST);
        assertThat(broken()).containsExactly(AuditLogAlarm.CHECKPOINTS);
    }

    @Test
    void lostFileNewKeyAndChangedFileEachRaiseAnAlarm() throws IOException {
        trail.record(stream, "four");
        long last = trail.checkpoint().number();
        Files.delete(file(last));
        trail.checkpoint();
        assertThat(flaws()).containsExactly(Flaw.CHECKPOINTS_LOST);
        Files.delete(data.resolve("checkpoints/signing.key"));
        trail.start();
        assertThat(flaws()).containsExactly(Flaw.CHECKPOINTS_LOST, Flaw.KEY_CHANGED);
        trail.record(stream, "five");
        Path changed = file(trail.checkpoint().number());
        Files.writeString(changed, Files.readString(changed).replace("\\\"number\\\":", "\\\"number\\\":1"));
        trail.start();
        assertThat(flaws()).contains(Flaw.CHECKPOINT_CHANGED);
    }

    @Test
    void allLegacyCheckpointsAreComparedWithTheLogAtStartup() throws IOException {
        FileSystemUtils.deleteRecursively(data.resolve("checkpoints"));
        trail.asOwner("ALTER TABLE audit_checkpoint DISABLE TRIGGER USER");
        trail.asOwner("DELETE FROM audit_checkpoint");
        String first = released(1, "", 3);
        String kept = Files.readString(file(1));
        trail.start();
        quiet();
        assertThat(Files.readString(file(1))).isEqualTo(kept);

        Files.delete(file(2));
        trail.asOwner("DELETE FROM audit_checkpoint");
        trail.rewrite(stream, 0, "uno", "dos", "tres");
        released(2, first, 3);
        trail.start();
        named(3, Flaw.CHECKPOINT_DIFFERS);
    }

    @Test
    void concurrentCommitsCrashesAndTornLinesRaiseNoAlarm() throws IOException {
        for (int round = 0; round < 3; round++) {
            IntStream.range(0, 60).parallel().forEach(i -> {
                trail.record(i % 3 == 0 ? stream : other, "at-once");
                if (i % 20 == 0) {
                    trail.checkpoint();
                }
                if (i % 25 == 0) {
                    trail.verdicts();
                }
            });
            Path torn = data.resolve("checkpoints/heads-" + (900 + round) + ".log");
            Files.writeString(torn, stream.name() + " 9", StandardOpenOption.CREATE);
            trail.start();
        }
        quiet();
    }

    @Test
    void signingKeyFileIsAccessibleToItsOwnerOnly() throws IOException {
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(data.resolve("checkpoints/signing.key"))))
                .isEqualTo("rw-------");
    }

    /** Writes a checkpoint in the format of the first release, with stream heads only. Returns its hash. */
    private String released(long number, String previous, long seq) {
        JsonMapper json = JsonMapper.builder().build();
        CheckpointFiles files = new CheckpointFiles(data, json);
        Map<String, StreamHead> heads = trail.heads();
        assertThat(heads.get(stream.name()).seq()).isEqualTo(seq);
        TreeMap<String, Object> statement = SignedCheckpoint.statement(
                number,
                java.time.Instant.parse("2026-11-02T10:00:00Z"),
                previous,
                null,
                heads,
                List.of(),
                List.of(),
                false);
        statement.remove("alarms");
        statement.remove("signers");
        return files.write(number, statement).hash();
    }

    Path file(long number) {
        return data.resolve("checkpoints/%08d.json".formatted(number));
    }

    void quiet() {
        assertThat(trail.alarms()).isEmpty();
        assertThat(trail.verdicts()).isNotEmpty().allMatch(Verdict::whole);
    }

    void named(long seq, Flaw flaw) {
        assertThat(trail.alarms())
                .extracting(AuditLogAlarm::stream, AuditLogAlarm::seq, AuditLogAlarm::flaw)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(stream.name(), seq, flaw));
        assertThat(broken()).containsExactly(stream.name());
    }

    List<String> broken() {
        return trail.verdicts().stream()
                .filter(it -> !it.whole())
                .map(Verdict::stream)
                .toList();
    }

    List<Flaw> flaws() {
        return trail.alarms().stream().map(AuditLogAlarm::flaw).toList();
    }
}
