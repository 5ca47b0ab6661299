package org.hito.platform.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.i18n.LocaleContextHolder;

/** Tests the formatting of amounts of money. */
class AmountsTest {

    private final Amounts amounts = new Amounts();

    @AfterEach
    void nobodysLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void abbreviatesMillionsAndWritesSmallerAmountsInFull() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
        assertThat(amounts.brief(new BigDecimal("470000040"))).isEqualTo("470 M");
        assertThat(amounts.brief(new BigDecimal("1250000000"))).isEqualTo("1.250 M");
        assertThat(amounts.brief(new BigDecimal("12540000"))).isEqualTo("12,5 M");
        assertThat(amounts.brief(new BigDecimal("980000"))).isEqualTo("980.000");
    }

    @Test
    void amountsFollowTheLanguageOfTheirReader() {
        LocaleContextHolder.setLocale(Locale.ENGLISH);
        assertThat(amounts.of(new BigDecimal("1250000.50"), "COP")).isEqualTo("1,250,000.50 COP");
    }

    @Test
    void aStoredNumberReadsTheSameInBothLanguages() {
        LocaleContextHolder.setLocale(Locale.ENGLISH);
        assertThat(amounts.unambiguous(new BigDecimal("11800"))).isEqualTo("11\u00a0800");
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
        assertThat(amounts.unambiguous(new BigDecimal("1011800.5"))).isEqualTo("1\u00a0011\u00a0800,50");
    }

    @Test
    void percentageIsCappedAt100AndIsZeroForAZeroTotal() {
        assertThat(amounts.share(new BigDecimal("1"), new BigDecimal("3"))).isEqualByComparingTo("33.3");
        assertThat(amounts.share(new BigDecimal("5"), new BigDecimal("3"))).isEqualByComparingTo("100");
        assertThat(amounts.share(new BigDecimal("5"), BigDecimal.ZERO)).isEqualByComparingTo("0");
    }
}
