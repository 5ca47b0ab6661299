package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.Checkpoints.Signer;
import org.hito.audit.TrailVerifier.Flaw;
import org.hito.audit.TrailVerifier.Problem;
import org.hito.audit.TrailVerifier.Verdict;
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
    private OwnedTrail trail;

    @BeforeEach
    void begin() {
        trail = new OwnedTrail(data);
        trail.record(stream, "one", "two");
        trail.record(second, "one");
        trail.checkpoint();
    }

    @AfterEach
    void end() {
        trail.close();
    }

    @Test
    void whatNobodyElseWroteIsQuiet() {
        trail.record(stream, "three");
        trail.record(List.of(stream, second));
        quiet();
        trail.start();
        trail.record(stream, "five");
        trail.checkpoint();
        quiet();
    }

    @Test
    void anEntryAddedAtTheEndIsNamedByTheNextCheckpoint() {
        trail.append(stream, "forged");
        trail.checkpoint();
        named(3);
    }

    @Test
    void itIsNamedByACheckOfEverythingAndStaysNamedTenCheckpointsLater() {
        trail.record(stream, "three");
        trail.append(stream, "forged", "forged");
        assertThat(trail.verdicts())
                .flatMap(Verdict::problems)
                .containsExactly(new Problem(4, Flaw.NOT_SIGNED), new Problem(5, Flaw.NOT_SIGNED));
        later();
        named(4);
    }

    @Test
    void itIsNamedAlsoWhereHitoWentOnFromIt() {
        trail.append(stream, "forged");
        trail.record(stream, "four", "five");
        trail.checkpoint();
        named(3);
        later();
        named(3);
    }

    @Test
    void aHistoryThatWasMadeUpIsNamed() {
        AuditStream made = AuditStream.initiative(UUID.randomUUID());
        trail.append(made, "forged");
        trail.checkpoint();
        assertThat(trail.alarms())
                .extracting(TrailAlarm::stream, TrailAlarm::seq, TrailAlarm::flaw)
                .containsExactly(tuple(made.name(), 1L, Flaw.NOT_SIGNED));
    }

    @Test
    void aHistoryIsRightAgainOnlyWithoutTheEntry() {
        List<Map<String, Object>> before = trail.rows(stream);
        trail.append(stream, "forged");
        trail.checkpoint();
        assertThat(trail.verdicts()).filteredOn(Verdict::whole).hasSize(1);
        trail.putBack(stream, before);
        assertThat(trail.verdicts()).isNotEmpty().allMatch(Verdict::whole);
        trail.record(stream, "three");
        trail.append(stream, "forged");
        trail.checkpoint();
        assertThat(trail.alarms()).extracting(TrailAlarm::seq).containsExactly(3L, 4L);
    }

    @Test
    void aSignatureThatWasTakenAwayOrChangedIsMissed() {
        trail.record(stream, "three");
        trail.asOwner("DELETE FROM audit_commit WHERE stream = ? AND last = 3", stream.name());
        trail.record(second, "two");
        trail.asOwner(
                "UPDATE audit_commit SET signature = set_byte(signature, 9, 255 - get_byte(signature, 9)) WHERE stream = ? AND last = 2",
                second.name());
        trail.checkpoint();
        assertThat(trail.alarms())
                .extracting(TrailAlarm::stream, TrailAlarm::seq, TrailAlarm::flaw)
                .containsExactlyInAnyOrder(
                        tuple(stream.name(), 3L, Flaw.NOT_SIGNED), tuple(second.name(), 2L, Flaw.NOT_SIGNED));
    }

    /** So that a check of many commits is one of few signatures. */
    @Test
    void theLastSignatureStandsForAllThatACopyWroteWithoutABreak() {
        trail.record(stream, "three", "four", "five");
        trail.asOwner("DELETE FROM audit_commit WHERE stream = ? AND last < 5", stream.name());
        quiet();
        trail.record(stream, "six");
        trail.append(stream, "forged");
        trail.record(stream, "eight", "nine");
        trail.checkpoint();
        named(7);
    }

    @Test
    void whatACheckpointHasSeenNeedsNoSignature() {
        trail.asOwner("DELETE FROM audit_commit");
        trail.record(stream, "three");
        quiet();
    }

    @Test
    void aCopyThatSomebodyMadeUpIsToldWithItsFirstEntry() {
        trail.record(stream, "three");
        trail.checkpoint();
        assertThat(trail.signers()).hasSize(1);
        trail.appendAsCopy(other, stream, "forged");
        trail.verdicts();
        assertThat(trail.signers()).hasSize(2);
        later();
        trail.start();
        assertThat(trail.signers())
                .hasSize(2)
                .extracting(Signer::stream, Signer::seq)
                .endsWith(tuple(stream.name(), 4L));
    }

    @Test
    void whatAnEarlierVersionWroteIsTakenOverOnce() throws IOException {
        Path last = CheckpointFiles.newestFirst(data.resolve("checkpoints")).get(0);
        asSignedBefore(last);
        trail.append(stream, "three", "four");
        trail.start();
        quiet();
        trail.append(stream, "forged");
        trail.start();
        named(5);
    }

    /** The last checkpoint as the versions wrote it whose commits were not signed. */
    private void asSignedBefore(Path last) throws IOException {
        CheckpointFiles files = new CheckpointFiles(
                data, tools.jackson.databind.json.JsonMapper.builder().build());
        SignedCheckpoint now = java.util.Objects.requireNonNull(files.read(last));
        Files.delete(last);
        var statement = SignedCheckpoint.statement(
                now.number(),
                now.told().at(),
                now.statement().path("previous").asString(),
                now.listsAll() ? null : now.whole(),
                now.heads(),
                List.of(),
                List.of(),
                false);
        statement.remove("signers");
        files.write(now.number(), statement);
        trail.asOwner("ALTER TABLE audit_checkpoint DISABLE TRIGGER USER");
        trail.asOwner("DELETE FROM audit_checkpoint WHERE number = ?", now.number());
    }

    @Test
    void aFolderThatWasLostIsOneAlarmAndNoMore() throws IOException {
        trail.record(stream, "three");
        FileSystemUtils.deleteRecursively(data.resolve("checkpoints"));
        trail.record(stream, "four");
        trail.record(second, "two");
        trail.checkpoint();
        trail.record(stream, "five");
        trail.checkpoint();
        assertThat(trail.alarms()).extracting(TrailAlarm::flaw).containsExactly(Flaw.CHECKPOINTS_LOST);
        trail.append(stream, "forged");
        trail.checkpoint();
        assertThat(trail.alarms()).extracting(TrailAlarm::flaw).containsExactly(Flaw.CHECKPOINTS_LOST, Flaw.NOT_SIGNED);
    }

    /** A row is enough to pretend that one was lost; that takes nobody's eyes off the rest. */
    @Test
    void aCheckpointThatOnlyTheDatabaseKnowsHidesNothing() {
        trail.append(stream, "forged");
        trail.asOwner(
                "INSERT INTO audit_checkpoint SELECT public_key, number + 50, hash, at FROM audit_checkpoint ORDER BY number DESC LIMIT 1");
        trail.checkpoint();
        assertThat(trail.alarms()).extracting(TrailAlarm::flaw).containsExactly(Flaw.CHECKPOINTS_LOST, Flaw.NOT_SIGNED);
    }

    private void later() {
        for (int i = 0; i < 10; i++) {
            trail.record(stream, "more");
            trail.record(second, "more");
            trail.checkpoint();
        }
        trail.start();
    }

    private void quiet() {
        assertThat(trail.verdicts()).isNotEmpty().allMatch(Verdict::whole);
        trail.checkpoint();
        assertThat(trail.alarms()).isEmpty();
    }

    private void named(long seq) {
        assertThat(trail.alarms())
                .extracting(TrailAlarm::stream, TrailAlarm::seq, TrailAlarm::flaw)
                .containsExactly(tuple(stream.name(), seq, Flaw.NOT_SIGNED));
        assertThat(trail.verdicts())
                .filteredOn(it -> !it.whole())
                .singleElement()
                .satisfies(it -> assertThat(it.problems().get(0)).isEqualTo(new Problem(seq, Flaw.NOT_SIGNED)));
    }
}
