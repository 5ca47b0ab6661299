package org.hito.platform.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import org.hito.platform.community.CommunityProfile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.ResourceBundleMessageSource;

/** Tests messages with formatted values. */
class MessageFormatterTest {

    private static final ZoneId BOGOTA = ZoneId.of("America/Bogota");

    private final ResourceBundleMessageSource texts = new ResourceBundleMessageSource();

    private final MessageFormatter messageFormatter = new MessageFormatter(
            texts,
            new DateFormatter(
                    texts,
                    (after, last) -> 0,
                    Clock.fixed(Instant.parse("2026-11-20T15:00:00Z"), BOGOTA),
                    new CommunityProfile("Prueba", BOGOTA)));

    MessageFormatterTest() {
        texts.setBasenames("i18n/platform", "i18n/council");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
    }

    @AfterEach
    void forget() {
        LocaleContextHolder.resetLocaleContext();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    es | Consejo: sesión el 2 oct 2026, 09:00, Cali.
                    en | Consejo: session on 2 Oct 2026, 09:00, Cali.
                    """)
    void formatsAnInstantInTheCommunityTimeZone(String language, String said) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag(language));

        assertThat(messageFormatter.format(
                        "notice.council.session-convened",
                        Map.of("body", "Consejo", "planned", "2026-10-02T14:00:00Z", "place", "Cali")))
                .isEqualTo(said);
    }

    @Test
    void formatsAnIsoDateAsALocalisedDate() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));

        assertThat(messageFormatter.format(
                        "trail.council.session-convened", Map.of("actor", "Ana", "planned", "2026-10-02")))
                .isEqualTo("Ana convocó la sesión del 2 oct 2026.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"¿Quién?", "Cali, y más…", "Café S.A."})
    void addsNoFullStopAfterClosingPunctuation(String place) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));

        assertThat(messageFormatter.format("trail.council.session-convened", Map.of("actor", "Ana", "planned", place)))
                .isEqualTo("Ana convocó la sesión del " + place);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-02-30", "2026-13-01", "2026-02-30T10:00:00Z", "2026-10-02T99:99Z", "9999-99-99T.Z"})
    void leavesAnInvalidDateUnchanged(String typed) {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));

        assertThat(messageFormatter.format("trail.council.session-convened", Map.of("actor", typed, "planned", typed)))
                .isEqualTo(typed + " convocó la sesión del " + typed + ".");
    }
}
