package org.hito.platform.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;

class WorkingDaysTest {

    private final WorkingDays days = TestClock.workingDays();

    /** The public holidays of 2026 under Law 51 of 1983 and Law 2578 of 2026; Easter is on 5 April. */
    @Test
    void theHolidaysOf2026AreThoseOfTheLaw() {
        List<LocalDate> free = LocalDate.of(2026, 1, 1)
                .datesUntil(LocalDate.of(2027, 1, 1))
                .filter(day -> day.getDayOfWeek().getValue() <= 5)
                .filter(day -> !days.isWorkingDay(day))
                .toList();
        assertThat(free)
                .containsExactlyElementsOf(Stream.of(
                                "2026-01-01",
                                "2026-01-12",
                                "2026-03-23",
                                "2026-04-02",
                                "2026-04-03",
                                "2026-05-01",
                                "2026-05-18",
                                "2026-06-08",
                                "2026-06-15",
                                "2026-06-29",
                                "2026-07-13",
                                "2026-07-20",
                                "2026-08-07",
                                "2026-08-17",
                                "2026-10-12",
                                "2026-11-02",
                                "2026-11-16",
                                "2026-12-08",
                                "2026-12-25")
                        .map(LocalDate::parse)
                        .toList());
    }

    @Test
    void fiveWorkingDaysFromAPlainMondayEndOnTheNextMonday() {
        assertThat(days.endOfWorkingDay(5, at("2026-02-02T09:00:00-05:00"))).isEqualTo(at("2026-02-09T23:59:59-05:00"));
    }

    @Test
    void aHolidayThatMovesToMondayIsNoWorkingDay() {
        assertThat(days.endOfWorkingDay(5, at("2026-11-09T09:00:00-05:00"))).isEqualTo(at("2026-11-17T23:59:59-05:00"));
    }

    @Test
    void theNinthOfJulyIsAHolidayOnTheFollowingMondayFrom2026On() {
        assertThat(days.endOfWorkingDay(5, at("2026-07-08T09:00:00-05:00"))).isEqualTo(at("2026-07-16T23:59:59-05:00"));
        assertThat(days.isWorkingDay(LocalDate.of(2026, 7, 9))).isTrue();
        assertThat(days.isWorkingDay(LocalDate.of(2027, 7, 12))).isFalse();
        assertThat(days.isWorkingDay(LocalDate.of(2028, 7, 10))).isFalse();
        assertThat(days.isWorkingDay(LocalDate.of(2025, 7, 14))).isTrue();
    }

    @Test
    void deadlinesSkipTheHolyWeekHolidays() {
        assertThat(days.endOfWorkingDay(5, at("2026-03-30T09:00:00-05:00"))).isEqualTo(at("2026-04-08T23:59:59-05:00"));
    }

    @Test
    void deadlinesUseTheTimeZoneOfTheCommunity() {
        assertThat(days.endOfWorkingDay(1, at("2026-02-03T02:00:00Z"))).isEqualTo(at("2026-02-03T23:59:59-05:00"));
    }

    @Test
    void workingDaysLeftAreCountedWithoutToday() {
        assertThat(days.between(at("2026-02-02T09:00:00-05:00"), at("2026-02-09T23:59:59-05:00")))
                .isEqualTo(5);
        assertThat(days.between(at("2026-02-09T10:00:00-05:00"), at("2026-02-09T23:59:59-05:00")))
                .isZero();
    }

    @Test
    void countOverSeveralYearsMatchesADayByDayCount() {
        LocalDate after = LocalDate.of(2024, 2, 28);
        LocalDate last = LocalDate.of(2031, 11, 3);
        long one = after.plusDays(1)
                .datesUntil(last.plusDays(1))
                .filter(days::isWorkingDay)
                .count();
        assertThat(days.workingDays(after, last)).isEqualTo((int) one);
        assertThat(days.shift(last, after)).isEqualTo((int) -one);
        assertThat(days.workingDays(last, after)).isZero();
    }

    @Test
    void changedHolidaySettingsApplyImmediately() {
        CommunityProfile community = new CommunityProfile("Prueba", TestClock.ZONE);
        WorkingDays theirs = new WorkingDays(new CommunityCalendar(community, TestClock.running()));
        LocalDate thursday = LocalDate.of(2026, 12, 24);
        LocalDate christmas = LocalDate.of(2026, 12, 25);
        assertThat(theirs.isWorkingDay(thursday)).isTrue();
        community.hold(Map.of(CommunityProfile.DAYS_OFF, "24/12 Nochebuena"));
        assertThat(theirs.isWorkingDay(thursday)).isFalse();
        community.hold(Map.of(CommunityProfile.HOLIDAYS, CommunityProfile.NO_COUNTRY));
        assertThat(theirs.isWorkingDay(thursday)).isTrue();
        assertThat(theirs.isWorkingDay(christmas)).isTrue();
    }

    private static Instant at(String moment) {
        return OffsetDateTime.parse(moment).toInstant();
    }
}
