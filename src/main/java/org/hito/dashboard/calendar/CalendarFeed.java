package org.hito.dashboard.calendar;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import net.fortuna.ical4j.data.CalendarOutputter;
import net.fortuna.ical4j.model.Calendar;
import net.fortuna.ical4j.model.component.VEvent;
import net.fortuna.ical4j.model.property.DtEnd;
import net.fortuna.ical4j.model.property.DtStamp;
import net.fortuna.ical4j.model.property.DtStart;
import net.fortuna.ical4j.model.property.ProdId;
import net.fortuna.ical4j.model.property.Summary;
import net.fortuna.ical4j.model.property.Uid;
import net.fortuna.ical4j.model.property.Url;
import net.fortuna.ical4j.model.property.XProperty;
import net.fortuna.ical4j.model.property.immutable.ImmutableTransp;
import net.fortuna.ical4j.model.property.immutable.ImmutableVersion;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.springframework.stereotype.Component;

/** Writes the current user's calendar as an iCalendar file (RFC 5545), to which calendar apps can subscribe. */
@Component
public class CalendarFeed {

    private static final int DAYS_BACK = 31;
    private static final int MONTHS_AHEAD = 18;
    private static final int MAX_OVERDUE = 200;
    /** The duration given to a deadline. Calendar apps do not show entries of zero length. */
    private static final Duration SEEN = Duration.ofMinutes(15);

    private final CalendarItems calendarItems;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final CommunityProfile community;

    CalendarFeed(CalendarItems calendarItems, CommunityCalendar calendar, Clock clock, CommunityProfile community) {
        this.calendarItems = calendarItems;
        this.calendar = calendar;
        this.clock = clock;
        this.community = community;
    }

    /** @param root the base URL for links, without a trailing slash */
    public String file(String root) {
        LocalDate today = calendar.today();
        List<CalendarItem> all = calendarItems.between(today.minusDays(DAYS_BACK), today.plusMonths(MONTHS_AHEAD));
        Calendar file = new Calendar();
        file.add(new ProdId("-//Hito//calendar//ES"));
        file.add(ImmutableVersion.VERSION_2_0);
        file.add(new XProperty("X-WR-CALNAME", "Hito · " + community.name()));
        calendarItems.overdueBefore(today.minusDays(DAYS_BACK), MAX_OVERDUE).forEach(it -> file.add(event(it, root)));
        all.forEach(it -> file.add(event(it, root)));
        StringWriter text = new StringWriter();
        try {
            // no validation, because an empty calendar must be written too
            new CalendarOutputter(false).output(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private VEvent event(CalendarItem it, String root) {
        VEvent event = new VEvent(false);
        event.add(new Uid(it.id() + "@hito"));
        event.add(new DtStamp(clock.instant()));
        if (it.at() == null) {
            event.add(new DtStart<>(it.day()));
        } else if (it.until() == null) {
            event.add(new DtStart<>(it.at().minus(SEEN)));
            event.add(new DtEnd<>(it.at()));
        } else {
            event.add(new DtStart<>(it.at()));
            event.add(new DtEnd<>(it.until()));
        }
        event.add(new Summary(calendarItems.summary(it)));
        event.add(new Url(URI.create(root + it.path())));
        if (it.until() == null) {
            event.add(ImmutableTransp.TRANSPARENT);
        }
        return event;
    }
}
