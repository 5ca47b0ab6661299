package org.hito.workflow.deadline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrgencyTest {

    @ParameterizedTest
    @CsvSource({
        "2027-03-05,true,OVERDUE",
        "2027-03-05,false,THIS_WEEK",
        "2027-03-12,false,THIS_WEEK",
        "2027-03-13,false,LATER",
        ",false,LATER"
    })
    void theWeekEndsInSevenDays(@Nullable LocalDate due, boolean overdue, Urgency expected) {
        assertThat(Urgency.of(due, overdue, LocalDate.of(2027, 3, 5))).isEqualTo(expected);
    }
}
