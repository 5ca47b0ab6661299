package org.hito.platform.community;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.springframework.stereotype.Component;

/** Converts between dates and instants in the community's time zone. */
@Component
public class CommunityCalendar {

    /** A due date for a timer that should never fire. */
    public static final Instant NEVER = Instant.parse("2999-12-31T00:00:00Z");

    private final CommunityProfile community;
    private final Clock clock;

    public CommunityCalendar(CommunityProfile community, Clock clock) {
        this.community = community;
        this.clock = clock;
    }

    public ZoneId zone() {
        return community.zone();
    }

    /** The code of the country whose public holidays apply. */
    String holidays() {
        return community.holidays();
    }

    /** The community's own days off, in addition to public holidays. */
    DaysOff daysOff() {
        return community.daysOff();
    }

    public LocalDate today() {
        return dayOf(clock.instant());
    }

    public LocalDate dayOf(Instant moment) {
        return moment.atZone(zone()).toLocalDate();
    }

    /** The instant in the community's local time. */
    public OffsetDateTime at(Instant moment) {
        return moment.atZone(zone()).toOffsetDateTime();
    }

    public Instant at(LocalDate day, LocalTime time) {
        return day.atTime(time).atZone(zone()).toInstant();
    }

    public Instant startOf(LocalDate day) {
        return day.atStartOfDay(zone()).toInstant();
    }

    /** The last second of the day. */
    public Instant endOf(LocalDate day) {
        return startOf(day.plusDays(1)).minusSeconds(1);
    }

    /** Whether the day is in the future, both in the community's zone and in UTC. */
    public boolean ahead(LocalDate day) {
        return day.isAfter(today())
                && day.isAfter(clock.instant().atZone(ZoneOffset.UTC).toLocalDate());
    }

    /** Whether the day is over, both in the community's zone and in UTC. */
    public boolean past(LocalDate day) {
        return day.isBefore(today())
                && day.isBefore(clock.instant().atZone(ZoneOffset.UTC).toLocalDate());
    }
}
