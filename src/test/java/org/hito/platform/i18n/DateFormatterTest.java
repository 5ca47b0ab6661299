package org.hito.platform.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Locale;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.WorkingCalendar;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.ReloadableResourceBundleMessageSource;

/** Tests the formatting of dates, relative to Friday, 20 November 2026, without holidays. */
class DateFormatterTest {

    private static final ZoneId BOGOTA = ZoneId.of("America/Bogota");
    private static final WorkingCalendar WEEKDAYS = (after, last) -> (int) after.plusDays(1)
            .datesUntil(last.plusDays(1))
            .filter(day -> day.getDayOfWeek().getValue() < DayOfWeek.SATURDAY.getValue())
            .count();

    private final DateFormatter dateFormatter = new DateFormatter(
            texts(),
            WEEKDAYS,
            Clock.fixed(Instant.parse("2026-11-20T15:00:00Z"), BOGOTA),
            new CommunityProfile("Prueba", BOGOTA));

    @BeforeEach
    void read() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
    }

    @AfterEach
    void forget() {
        LocaleContextHolder.resetLocaleContext();
    }

    @ParameterizedTest
    @CsvSource({
        "2026-11-20, hoy",
        "2026-11-21, mañana",
        "2026-11-19, ayer",
        "2026-11-22, antes del próximo día hábil",
        "2026-11-23, en 1 día hábil",
        "2026-11-27, en 5 días hábiles",
        "2026-11-13, hace 5 días hábiles",
        "2026-10-11, hace 30 días hábiles",
        "2025-06-01, hace 17 meses",
        "2023-10-19, hace 3 años",
        "2028-03-20, en 16 meses",
        "2029-12-01, en 3 años"
    })
    void dueDateShowsTheTimeRelativeToToday(LocalDate day, String away) {
        assertThat(dateFormatter.due(day)).endsWith(" (" + away + ")");
    }

    @Test
    void dueDateIsFormattedInTheUsersLanguage() {
        LocaleContextHolder.setLocale(Locale.ENGLISH);

        assertThat(dateFormatter.due(LocalDate.of(2026, 11, 27))).isEqualTo("27 Nov 2026 (in 5 working days)");
    }

    @ParameterizedTest
    @CsvSource({"es, 30 dic 2026 – 2 ene 2027", "en, 30 Dec 2026 – 2 Jan 2027"})
    void formatsADateRange(String language, String said) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));

        assertThat(dateFormatter.formatIfDate("2026-12-30/2027-01-02")).isEqualTo(said);
    }

    private static ReloadableResourceBundleMessageSource texts() {
        ReloadableResourceBundleMessageSource texts = new ReloadableResourceBundleMessageSource();
        texts.setBasename("classpath:i18n/platform");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        return texts;
    }
}
