package org.hito.platform.rejection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.platform.problem.RejectionLog.Repeats;
import org.hito.platform.rejection.RejectionCounts.Rejection;
import org.hito.platform.rejection.RejectionCounts.Summary;
import org.junit.jupiter.api.Test;

class RejectionCountsTest {

    private static final Instant START = Instant.parse("2027-03-01T10:00:00Z");
    private static final Instant END = START.plus(RejectionCounts.WINDOW);

    private final UUID person = UUID.randomUUID();
    private final RejectionCounts counts = new RejectionCounts(2, 5);

    @Test
    void identicalRejectionsBeyondTheLimitBecomeOneSummaryWhenTheWindowEnds() {
        assertThat(IntStream.range(0, 5).mapToObj(i -> counts.admit(refusal(person, "/a", i), START.plusSeconds(i))))
                .containsExactly(true, true, false, false, false);
        assertThat(counts.admit(refusal(person, "/b", 0), START)).isTrue();
        assertThat(counts.admit(refusal(UUID.randomUUID(), "/a", 0), START)).isTrue();

        assertThat(counts.closeExpired(END.minusSeconds(1))).isEmpty();
        assertThat(counts.closeExpired(END))
                .containsExactly(new Summary(
                        refusal(person, "/a", 2), new Repeats(3, START.plusSeconds(2), START.plusSeconds(4))));
        assertThat(counts.closeAll()).isEmpty();
        assertThat(counts.admit(refusal(person, "/a", 0), END)).isTrue();
    }

    @Test
    void aFloodOfDifferentPathsBecomesOneSummaryToo() {
        assertThat(IntStream.range(0, 100).filter(i -> counts.admit(refusal(person, "/" + i, 0), START)))
                .containsExactly(0, 1, 2, 3, 4);

        assertThat(counts.closeAll()).singleElement().satisfies(it -> {
            assertThat(it.repeats().count()).isEqualTo(95);
            assertThat(it.first().path()).isEqualTo("/5");
            assertThat(it.first().detail()).isEqualTo("problem.refusals-various");
        });
    }

    private static Rejection refusal(UUID person, String path, int seconds) {
        return new Rejection(person, "too-many", "GET", path, "problem.too-many", List.of(seconds), "192.0.2.1");
    }
}
