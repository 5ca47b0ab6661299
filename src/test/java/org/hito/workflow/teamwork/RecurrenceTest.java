package org.hito.workflow.teamwork;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.stream.Stream;
import org.hito.workflow.teamwork.Recurrence.Occurrence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the next due dates of a repeating to-do are calculated. */
class RecurrenceTest {

    @ParameterizedTest
    @CsvSource({
        "WEEKLY, 2026-12-28, 2027-01-04 2027-01-11 2027-01-18 2027-01-25",
        "FORTNIGHTLY, 2027-01-31, 2027-02-14 2027-02-28 2027-03-14 2027-03-28",
        "MONTHLY, 2027-01-31, 2027-02-28 2027-03-31 2027-04-30 2027-05-31",
        "MONTHLY, 2027-01-30, 2027-02-28 2027-03-30 2027-04-30 2027-05-30",
        "MONTHLY, 2027-01-28, 2027-02-28 2027-03-28 2027-04-28 2027-05-28",
        "QUARTERLY, 2027-08-31, 2027-11-30 2028-02-29 2028-05-31 2028-08-31",
        "YEARLY, 2028-02-29, 2029-02-28 2030-02-28 2031-02-28 2032-02-29"
    })
    void aSeriesKeepsItsDay(Recurrence recurrence, LocalDate first, String expected) {
        Stream<Occurrence> series = Stream.iterate(new Occurrence(first, null), it -> recurrence.next(it, first));

        assertThat(series.skip(1).limit(4).map(it -> it.due().toString())).containsExactly(expected.split(" "));
    }

    @Test
    void aLateCompletionSkipsTheMissedDates() {
        Occurrence january = new Occurrence(LocalDate.of(2027, 1, 31), null);

        assertThat(Recurrence.MONTHLY.next(january, LocalDate.of(2027, 4, 30)).due())
                .isEqualTo("2027-05-31");
    }

    @Test
    void aMovedDateSetsTheDayOfTheSeries() {
        Occurrence moved = new Occurrence(LocalDate.of(2027, 2, 15), 31);

        assertThat(Recurrence.MONTHLY.next(moved, moved.due()).due()).isEqualTo("2027-03-15");
    }
}
