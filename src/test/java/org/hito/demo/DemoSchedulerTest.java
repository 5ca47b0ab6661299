package org.hito.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the order in which the events of two parallel story lines are played, in a database without the demonstration. */
@HitoTest
class DemoSchedulerTest {

    private static final Instant NOW = at("2026-04-10");

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transaction;

    private final List<String> happened = new ArrayList<>();
    private final DemoProgress progress = new DemoProgress();
    private @Nullable String fatal;

    @AfterEach
    void forget() {
        jdbc.sql("DELETE FROM demo_part").update();
    }

    @Test
    void stepsRunInDateOrderAndNoneAfterToday() {
        play();

        assertThat(happened)
                .containsExactly(
                        "one 2026-01-05", "two 2026-01-20", "one 2026-02-03", "two 2026-02-04", "one 2026-03-01");
        assertThat(progress.percent()).isEqualTo(99);
    }

    @Test
    void anInterruptedRunResumesFromTheStartOfItsMonth() {
        fatal = "two 2026-02-04";
        assertThatThrownBy(this::play).hasMessage("killed");
        happened.clear();
        fatal = null;

        play();

        assertThat(happened).containsExactly("one 2026-02-03", "two 2026-02-04", "one 2026-03-01");
    }

    @Test
    void aPartCreatedByAnEarlierVersionIsSkipped() {
        jdbc.sql("INSERT INTO demo_part (name, at) VALUES ('one', past_change())")
                .update();

        play();

        assertThat(happened).containsExactly("two 2026-01-20", "two 2026-02-04");
    }

    private void play() {
        DemoActionRunner runner = mock(DemoActionRunner.class);
        when(runner.last()).thenReturn(NOW);
        Map<String, Storyline> ways = new LinkedHashMap<>();
        ways.put("one:", new Days("one", List.of("2026-01-05", "2026-02-03", "2026-03-01", "2026-04-11")));
        ways.put("two:", new Days("two", List.of("2026-01-20", "2026-02-04")));
        new DemoScheduler(runner, new DemoStateTable(jdbc), progress, transaction, ZoneOffset.UTC).play(ways, NOW);
    }

    private static Instant at(String day) {
        return LocalDate.parse(day).atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    private class Days implements Storyline {

        private final String name;
        private final List<String> days;

        Days(String name, List<String> days) {
            this.name = name;
            this.days = days;
        }

        @Override
        public int length() {
            return days.size();
        }

        @Override
        public NextStep first() {
            return new NextStep(at(days.get(0)), 0, 0);
        }

        @Override
        public @Nullable NextStep advance(NextStep nextStep) {
            String act = name + " " + days.get(nextStep.step());
            if (act.equals(fatal)) {
                throw new IllegalStateException("killed");
            }
            happened.add(act);
            int next = nextStep.step() + 1;
            return next == days.size() ? null : new NextStep(at(days.get(next)), next, 0);
        }
    }
}
