package org.hito.platform.i18n;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.WorkingCalendar;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Formats dates and times for display, in the community's time zone. */
@Component("dateFormatter")
public class DateFormatter {

    /** Beyond this many days, a distance is not given in working days. */
    private static final int FAR = 366;

    /** From this many months on, a distance is given in years. */
    private static final int LONG = 24;

    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
    private static final Pattern DAYS = Pattern.compile("(" + DAY + ")/(" + DAY + ")");
    private static final Pattern MOMENT = Pattern.compile(DAY + "T[\\d:.]+Z");

    private final MessageSource messages;
    private final WorkingCalendar calendar;
    private final Clock clock;
    private final CommunityProfile community;

    DateFormatter(MessageSource messages, WorkingCalendar calendar, Clock clock, CommunityProfile community) {
        this.messages = messages;
        this.calendar = calendar;
        this.clock = clock;
        this.community = community;
    }

    public LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), community.zone());
    }

    public LocalDate date(Instant at) {
        return LocalDate.ofInstant(at, community.zone());
    }

    public boolean isToday(Instant at) {
        return date(at).equals(today());
    }

    /** "12 mar 2027" */
    public String day(Instant at) {
        return day(date(at));
    }

    public String day(LocalDate date) {
        return format("d MMM yyyy").format(date);
    }

    /** "12 mar 2027, 10:32" */
    public String moment(Instant at) {
        return format("d MMM yyyy, HH:mm").format(at.atZone(community.zone()));
    }

    /**
     * Formats an ISO date, date range ("2027-03-12/2027-03-14") or timestamp for display. Any other text is returned
     * unchanged, including user input that only looks like a date.
     */
    public String formatIfDate(String text) {
        try {
            if (DAY.matcher(text).matches()) {
                return day(LocalDate.parse(text));
            }
            Matcher several = DAYS.matcher(text);
            if (several.matches()) {
                return day(LocalDate.parse(several.group(1))) + " – " + day(LocalDate.parse(several.group(2)));
            }
            return MOMENT.matcher(text).matches() ? moment(Instant.parse(text)) : text;
        } catch (DateTimeParseException notATime) {
            return text;
        }
    }

    /** "10:32" for today; otherwise the date and the time. */
    public String time(Instant at) {
        return isToday(at) ? format("HH:mm").format(at.atZone(community.zone())) : moment(at);
    }

    /** "12 mar 2027 (en 5 días hábiles)". Distant dates, past or future, are given in months. */
    public String due(Instant at) {
        return due(date(at));
    }

    public String due(LocalDate date) {
        return day(date) + " (" + distance(date) + ")";
    }

    private String distance(LocalDate date) {
        LocalDate today = today();
        long days = ChronoUnit.DAYS.between(today, date);
        if (Math.abs(days) <= 1) {
            return message(days == 0 ? "today" : days == 1 ? "tomorrow" : "yesterday", days);
        }
        long months = Math.abs(ChronoUnit.MONTHS.between(today, date));
        if (months >= LONG) {
            return message(days > 0 ? "in-years" : "years-ago", months / 12);
        }
        if (Math.abs(days) > FAR) {
            return message(days > 0 ? "in-months" : "months-ago", months);
        }
        return days > 0 ? message("in", calendar.workingDays(today, date)) : message("ago", calendar.late(date, today));
    }

    private String message(String key, long days) {
        return messages.getMessage("platform.moment." + key, new Object[] {days}, LocaleContextHolder.getLocale());
    }

    public boolean past(Instant at) {
        return at.isBefore(clock.instant());
    }

    private static DateTimeFormatter format(String pattern) {
        Locale locale = LocaleContextHolder.getLocale();
        return DateTimeFormatter.ofPattern(pattern, locale);
    }
}
