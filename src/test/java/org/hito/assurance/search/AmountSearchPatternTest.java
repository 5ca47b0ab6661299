package org.hito.assurance.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a search finds a number in any notation, and no other number with the same digits. */
class AmountSearchPatternTest {

    @ParameterizedTest
    @ValueSource(strings = {"42.000.000", "42,000,000", "42 000 000", "42'000.000", "42.000.000,00"})
    void amountMatchesOnlyTheSameValueInAnyFormat(String typed) {
        Pattern pattern = pattern(typed, ',');

        for (String kept : new String[] {
            "{5,42000000,300}",
            "{42000000.00}",
            "\"42000000 cop\"",
            "\"pago de $42.000.000.\"",
            "\"42,000,000.00\"",
            "\"42'000.000\""
        }) {
            assertThat(pattern.matcher(kept).find()).as(kept).isTrue();
        }
        for (String other : new String[] {
            "{420000000}",
            "{142000000}",
            "{42000000.5}",
            "\"42.000.000.000\"",
            "\"1.042.000.000\"",
            "\"142.000.000\"",
            "\"42.000.000,50\"",
            "{42,0,0}",
            "{1.42000000}"
        }) {
            assertThat(pattern.matcher(other).find()).as(other).isFalse();
        }
    }

    @Test
    void decimalsAreRecognisedBySeparatorAndDigitCount() {
        assertThat(pattern("31.250,75", ',').matcher("{31250.75}").find()).isTrue();
        assertThat(pattern("31.250,75", ',').matcher("{31250.7}").find()).isFalse();
        assertThat(pattern("12,5", ',').matcher("{3,12.5}").find()).isTrue();
        assertThat(pattern("12,5", ',').matcher("{3,12,5}").find()).isFalse();
        assertThat(pattern("1,255", ',').matcher("{1.255}").find()).isTrue();
        assertThat(pattern("1,255", ',').matcher("{1255}").find()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"42000000", "2027-03-12", "PR-2026-012", "127.0.0.1", "10:30", "4.20.000", "901.901.507-1"})
    void textThatIsNotAnAmountHasNoPattern(String typed) {
        assertThat(AmountSearchPattern.pattern(typed, ',')).isNull();
    }

    /** Entries store the currency in a separate field, or not at all. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "42.000.000 COP",
                "42.000.000\u00a0COP",
                "COP 42.000.000",
                "$ 42.000.000 pesos",
                "42 000 000 pesos colombianos",
                "US$ 42.000.000"
            })
    void currencyNextToAnAmountIsIgnored(String typed) {
        assertThat(parts(typed))
                .hasSize(1)
                .allSatisfy(it -> assertThat(it.amount()).isEqualTo(AmountSearchPattern.pattern("42.000.000", ',')));
        assertThat(parts("en pesos"))
                .extracting(AuditSearchTextParser.Part::plain)
                .containsExactly("pesos");
    }

    private static List<AuditSearchTextParser.Part> parts(String typed) {
        return AuditSearchTextParser.parts(typed, Locale.forLanguageTag("es"), ZoneOffset.UTC);
    }

    private static Pattern pattern(String typed, char point) {
        return Pattern.compile(String.valueOf(AmountSearchPattern.pattern(typed, point)));
    }
}
