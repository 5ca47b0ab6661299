package org.hito.dashboard.calendar.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.hito.dashboard.calendar.Dated;
import org.hito.dashboard.calendar.DaysAhead;
import org.hito.identity.CalendarAddresses;
import org.hito.platform.BadInput;
import org.hito.platform.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** What has its day, as data, and the address at which a phone reads it. */
@RestController
@RequestMapping("/api/calendar")
class CalendarApi {

    /** More would be a copy of everything. */
    private static final int YEARS = 2;

    /**
     * @param at when it begins, or by when it is done; null where the day is all
     * @param path of its page
     */
    record DatedJson(
            Dated.Kind kind,
            LocalDate day,
            @Nullable Instant at,
            @Nullable Instant until,
            String title,
            String path,
            boolean over) {}

    /** @param address shown this once */
    record MadeAddress(String address) {}

    private final DaysAhead days;
    private final CalendarAddresses addresses;

    CalendarApi(DaysAhead days, CalendarAddresses addresses) {
        this.days = days;
        this.addresses = addresses;
    }

    /** Day by day, both days included; two years at most. */
    @GetMapping
    PageOf<DatedJson> between(
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate to) {
        if (from.isBefore(to.minusYears(YEARS))) {
            throw new BadInput("problem.calendar-too-long", YEARS);
        }
        List<DatedJson> found = days.between(from, to).stream()
                .map(it -> new DatedJson(it.kind(), it.day(), it.at(), it.until(), it.title(), it.path(), it.over()))
                .toList();
        return new PageOf<>(found, null);
    }

    /** Takes the place of the address before. */
    @PostMapping("/address")
    @ResponseStatus(HttpStatus.CREATED)
    MadeAddress make(Locale language) {
        return new MadeAddress(PersonalCalendar.address(addresses.make(language)));
    }

    @DeleteMapping("/address")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void withdraw() {
        addresses.withdraw();
    }
}
