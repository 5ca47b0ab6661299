package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the money on a Spanish page with the expected figures. */
public final class ShownMoney {

    private ShownMoney() {}

    /** A page may leave out a figure that is zero, and a currency that has only zeros. */
    public static void assertShown(String html, String currency, Map<String, ? extends Number> expected) {
        String[] parts = html.split("data-currency=\"" + currency + "\"", 2);
        String block = parts.length == 1 ? "" : parts[1].split("data-currency=", 2)[0];
        expected.forEach((field, value) -> {
            Matcher shown =
                    Pattern.compile("data-money=\"" + field + "\"[^>]*>([^<]*)").matcher(block);
            assertThat(shown.find() ? shown.group(1) : "0").as(field).isEqualTo(written(value));
        });
    }

    public static String written(Number amount) {
        return String.format(Locale.forLanguageTag("es-CO"), "%,.2f", new BigDecimal(amount.toString()))
                .replace(",00", "");
    }
}
