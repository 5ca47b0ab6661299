package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the date of a test run is chosen, and that no test takes another one from the machine. */
class StartDateTest {

    private static final Pattern MACHINE_CLOCK = Pattern.compile(
            "\\b(Instant|Year|YearMonth|\\w*Date|\\w*DateTime)\\.now\\((\\)|(java\\.time\\.)?Zone)|Clock\\.system|new Date\\(\\)|current_date");

    /** These classes shift the machine's clock, or name what is forbidden. */
    private static final Set<String> EXEMPT = Set.of("TestClock.java", "StartDate.java", "StartDateTest.java");

    @ParameterizedTest
    @CsvSource({
        "'', 2026-11-25T15:00:00Z",
        "2027-01-27, 2027-01-27T15:00:00Z",
        "2027-01-01T02:00Z, 2027-01-01T02:00:00Z"
    })
    void aDateMeansTenInTheMorningInHitosZone(String setting, Instant expected) {
        assertThat(StartDate.of(setting, 0)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"15:00:00, 0", "15:00:00.001, 0", "15:00:01.5, -1", "14:59:58.5, 2"})
    void theShiftIsTheFewestSecondsThatReachTheStart(String machine, long seconds) {
        Instant start = Instant.parse("2026-11-25T15:00:00Z");

        assertThat(TestClock.secondsBetween(Instant.parse("2026-11-25T" + machine + "Z"), start))
                .isEqualTo(seconds);
    }

    @Test
    void aSeedRepeatsItsDateAndSeedsReachEveryMonth() {
        assertThat(StartDate.of("seed", 7)).isEqualTo(StartDate.of("seed", 7));
        assertThat(LongStream.range(0, 100)
                        .mapToObj(it ->
                                StartDate.of("seed", it).atZone(TestClock.ZONE).getMonth()))
                .contains(Month.values());
    }

    @Test
    void aMistypedDateIsRejectedWithExamples() {
        assertThatThrownBy(() -> StartDate.of("27/01/2027", 0)).hasMessageContainingAll("27/01/2027", "2027-01-27");
    }

    @Test
    void noTestReadsTheMachinesClock() throws IOException {
        List<Path> readers = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!EXEMPT.contains(file.getFileName().toString())
                        && !file.toString().endsWith("Bench.java")
                        && MACHINE_CLOCK.matcher(Files.readString(file)).find()) {
                    readers.add(file);
                }
            }
        }

        assertThat(readers).as("Use TestClock, or past_change() in SQL").isEmpty();
    }
}
