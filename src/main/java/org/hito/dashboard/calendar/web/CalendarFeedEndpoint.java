package org.hito.dashboard.calendar.web;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.hito.dashboard.calendar.CalendarFeed;
import org.hito.identity.token.CalendarFeedTokens;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotFound;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Serves a user's iCalendar feed at its secret URL, which gives access to nothing else. An unknown secret is answered with
 * "not found".
 */
@RestController
class CalendarFeedEndpoint {

    private static final MediaType CALENDAR = new MediaType("text", "calendar", StandardCharsets.UTF_8);

    private final CalendarFeedTokens feedTokens;
    private final CalendarFeed feed;
    private final CurrentUser currentUser;

    CalendarFeedEndpoint(CalendarFeedTokens feedTokens, CalendarFeed feed, CurrentUser currentUser) {
        this.feedTokens = feedTokens;
        this.feed = feed;
        this.currentUser = currentUser;
    }

    @GetMapping("/calendar/personal/{secret}.ics")
    ResponseEntity<String> read(@PathVariable String secret) {
        CalendarFeedTokens.Holder holder =
                feedTokens.holder(secret).orElseThrow(() -> new NotFound("problem.calendar-address-not-found"));
        String root = ServletUriComponentsBuilder.fromCurrentContextPath().toUriString();
        Locale before = LocaleContextHolder.getLocale();
        LocaleContextHolder.setLocale(holder.language());
        try {
            String file = currentUser.as(ActingUser.person(holder.person().id()), () -> feed.file(root));
            return ResponseEntity.ok()
                    .contentType(CALENDAR)
                    .cacheControl(CacheControl.noStore())
                    .body(file);
        } finally {
            LocaleContextHolder.setLocale(before);
        }
    }
}
