package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Repeats the tests of the audit log's signed checkpoints with many audit streams (hash chains). It also checks that an
 * incremental checkpoint does not grow with the number of streams.
 */
@AtDepth(Depth.THOROUGH)
class CheckpointsOfManyStreamsIT extends CheckpointsTest {

    private static final int MANY = 60;

    private final JsonMapper json = JsonMapper.builder().build();
    private final List<AuditStream> still = streams(MANY);

    private static List<AuditStream> streams(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> AuditStream.initiative(UUID.randomUUID()))
                .toList();
    }

    @BeforeEach
    void many() {
        trail.record(still);
        trail.checkpoint();
    }

    @Test
    void incrementalCheckpointSizeDoesNotDependOnTheNumberOfStreams() throws IOException {
        trail.record(stream, "four");
        long few = Files.size(file(trail.checkpoint().number()));
        trail.record(streams(2_000));
        Path thousands = file(trail.checkpoint().number());
        trail.record(stream, "five");
        Path next = file(trail.checkpoint().number());

        assertThat(Files.size(next))
                .as("but for the digits of its time and numbers")
                .isBetween(few - 16, few + 16)
                .isLessThan(Files.size(thousands) / 100);
        assertThat(statement(next).path("heads").propertyNames()).containsExactly(stream.name());
        assertThat(statement(file(statement(next).path("whole").asLong())).has("whole"))
                .as("the one that it builds upon lists all")
                .isFalse();
        quiet();
    }

    @Test
    void totalCheckpointSizeGrowsLinearlyWithNewEntries() throws IOException {
        long streams = trail.heads().size();
        long before = listed();
        int entries = 300;
        for (int i = 0; i < entries; i++) {
            trail.record(still.get(i % 7), "more");
            trail.checkpoint();
        }
        assertThat(listed() - before)
                .as("what was listed, by %d entries in %d streams", entries, streams)
                .isGreaterThan(entries + streams)
                .isLessThan(entries * 4L);
    }

    private long listed() throws IOException {
        long listed = 0;
        for (Path file : CheckpointFiles.newestFirst(data.resolve("checkpoints"))) {
            listed += statement(file).path("heads").size();
        }
        return listed;
    }

    @Test
    void rewriteOfALongIdleStreamIsDetected() {
        later(10);
        trail.rewrite(still.get(3), 0, "other");
        later(10);
        assertThat(trail.alarms())
                .extracting(AuditLogAlarm::stream)
                .containsExactly(still.get(3).name());
        trail.start();
        assertThat(broken()).containsExactly(still.get(3).name());
    }

    @Test
    void repairedStreamIsCheckpointedAgain() {
        List<Map<String, Object>> before = trail.rows(stream);
        trail.rewrite(stream, 0, "uno", "dos", "tres");
        later(3);
        named(3, Flaw.CHECKPOINT_DIFFERS);
        trail.restoreRows(stream, before);
        assertThat(trail.verdicts()).isNotEmpty().allMatch(Verdict::whole);
        later(3);
        trail.rewrite(stream, 0, "uno", "dos", "tres");
        trail.start();
        assertThat(broken()).containsExactly(stream.name());
    }

    @Test
    void lostIntermediateFileRaisesAnAlarmAndForcesAFullCheckpoint() throws IOException {
        long lost = trail.checkpoint().number() + 2;
        later(5);
        Files.delete(file(lost));
        long next = trail.checkpoint().number();
        assertThat(flaws()).containsExactly(Flaw.CHECKPOINTS_LOST);
        assertThat(statement(file(next)).path("heads")).hasSize(trail.heads().size());
        assertThat(trail.checkpoint().number()).as("once").isEqualTo(next);
        trail.start();
        assertThat(flaws()).containsExactly(Flaw.CHECKPOINTS_LOST);
    }

    @Test
    void rewriteIsStillDetectedAfterAnEarlierCheckpointFileIsLost() throws IOException {
        long whole = trail.checkpoint().number();
        trail.record(stream, "four");
        trail.checkpoint();
        later(5);
        Files.delete(file(whole));
        trail.rewrite(stream, 3, "quatro");
        trail.start();
        assertThat(trail.alarms())
                .extracting(AuditLogAlarm::stream, AuditLogAlarm::flaw)
                .containsExactlyInAnyOrder(
                        org.assertj.core.groups.Tuple.tuple(AuditLogAlarm.CHECKPOINTS, Flaw.CHECKPOINTS_LOST),
                        org.assertj.core.groups.Tuple.tuple(stream.name(), Flaw.CHECKPOINT_DIFFERS));
    }

    @Test
    void filesOlderThanTheLastFullCheckpointAreAlsoVerified() throws IOException {
        long first = trail.checkpoint().number();
        later(MANY);
        assertThat(statement(file(trail.checkpoint().number())).path("whole").asLong())
                .as("what is wrong lies before the last that lists all")
                .isGreaterThan(first + 3);
        assertThat(changed()).isEmpty();

        String was = Files.readString(file(first));
        Files.writeString(file(first), was.replace("\\\"seq\\\":", "\\\"seq\\\":1"));
        Path kept = file(first).resolveSibling("kept");
        Files.move(file(first + 2), kept);
        assertThat(changed()).containsExactlyInAnyOrder(first, first + 2);

        Files.writeString(file(first), was);
        Files.move(kept, file(first + 2));
        assertThat(changed()).as("put back").isEmpty();
    }

    private List<Long> changed() {
        return trail.verdicts().stream()
                .filter(it -> it.stream().equals(AuditLogAlarm.CHECKPOINTS))
                .flatMap(it -> it.problems().stream())
                .filter(it -> it.flaw() == Flaw.CHECKPOINT_CHANGED)
                .map(Problem::seq)
                .toList();
    }

    @Test
    void changedIntermediateFileIsDetectedByAFullCheckAndAtStartup() throws IOException {
        long number = trail.checkpoint().number() + 2;
        Path changed = file(number);
        later(5);
        String was = Files.readString(changed);
        Files.writeString(changed, was.replace("\\\"seq\\\":", "\\\"seq\\\":1"));
        assertThat(trail.verdicts())
                .filteredOn(it -> it.stream().equals(AuditLogAlarm.CHECKPOINTS))
                .flatMap(Verdict::problems)
                .containsExactly(new Problem(number, Flaw.CHECKPOINT_CHANGED));

        Path another = file(trail.checkpoint().number() + 2);
        later(5);
        Files.writeString(another, Files.readString(another).replace("\\\"seq\\\":", "\\\"seq\\\":1"));
        trail.start();
        assertThat(flaws()).containsExactly(Flaw.CHECKPOINT_CHANGED, Flaw.CHECKPOINT_CHANGED);
        assertThat(broken()).containsExactly(AuditLogAlarm.CHECKPOINTS);

        Files.writeString(changed, was);
        assertThat(trail.verdicts())
                .filteredOn(it -> it.stream().equals(AuditLogAlarm.CHECKPOINTS))
                .flatMap(Verdict::problems)
                .as("the other one is still changed")
                .extracting(Problem::seq)
                .doesNotContain(number)
                .hasSize(1);
    }

    /** Compares the result with a search that reads every file. */
    @Test
    void entryAlwaysMapsToTheFirstCheckpointThatCoversIt() throws IOException {
        Random random = new Random(17);
        for (int i = 0; i < 150; i++) {
            trail.record(still.get(random.nextInt(i % 40 == 0 ? MANY : 6)), "more");
            if (random.nextInt(3) > 0) {
                trail.checkpoint();
            }
        }
        trail.checkpoint();
        Map<Long, JsonNode> all = new TreeMap<>();
        for (Path file : CheckpointFiles.newestFirst(data.resolve("checkpoints"))) {
            all.put(CheckpointFiles.number(file), statement(file).path("heads"));
        }
        Map<Map<String, Long>, List<Long>> found = new HashMap<>();
        for (AuditStream one : still.subList(0, 8)) {
            long last = trail.heads().get(one.name()).seq();
            for (long seq : LongStream.rangeClosed(1, last).toArray()) {
                Map<String, Long> wanted = Map.of(one.name(), seq);
                found.put(wanted, trail.covering(wanted));
                assertThat(found.get(wanted))
                        .as(one.name() + " " + seq)
                        .containsExactly(all.entrySet().stream()
                                .filter(it -> saw(it.getValue(), one.name(), seq))
                                .findFirst()
                                .orElseThrow()
                                .getKey());
            }
            Map<String, Long> both = Map.of(one.name(), last, stream.name(), 3L);
            found.put(both, trail.covering(both));
            assertThat(found.get(both)).hasSizeBetween(1, 2).allMatch(all::containsKey);
            both.forEach((name, seq) -> assertThat(found.get(both)).anyMatch(it -> saw(all.get(it), name, seq)));
        }
        later(30);
        found.forEach((wanted, numbers) -> assertThat(trail.covering(wanted)).isEqualTo(numbers));

        Map<String, Long> everything = trail.heads().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().seq()));
        List<Long> since = trail.covering(everything);
        assertThat(since).isNotEmpty().doesNotHaveDuplicates().hasSizeLessThan(MANY);
        assertThat(everything).isNotEmpty();
        for (Map.Entry<String, Long> one : everything.entrySet()) {
            assertThat(since).anyMatch(it -> sawNow(it, one.getKey(), one.getValue()));
        }
    }

    private static boolean saw(JsonNode heads, String stream, long seq) {
        return heads.path(stream).path("seq").asLong(0) >= seq;
    }

    private boolean sawNow(long number, String stream, long seq) {
        return saw(statement(file(number)).path("heads"), stream, seq);
    }

    private void later(int checkpoints) {
        for (int i = 0; i < checkpoints; i++) {
            trail.record(other, "more");
            assertThat(statement(file(trail.checkpoint().number()))
                            .path("heads")
                            .size())
                    .isPositive();
        }
    }

    private JsonNode statement(Path file) {
        return json.readTree(json.readTree(file.toFile()).path("statement").asString());
    }
}
