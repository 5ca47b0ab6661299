package org.hito.form.typed;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a number that is typed with its unit or scale, such as {@code 11,5 %}, {@code 40 empresas} or {@code 325,5 millones}. The result is
 * in the field's unit: "325,5 millones" is 325.5 in a field that counts millions. Any other unit makes the text unreadable.
 */
public final class TypedQuantity {

    private static final int MAX_LENGTH = 200;
    private static final Pattern PARTS = Pattern.compile("([^0-9-]*)(-?[0-9](?:[0-9.,' ]*[0-9])?)(.*)");
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[0-9]{1,3},[0-9]{3}");
    private static final Set<String> CURRENCIES = Set.of("cop", "usd", "eur", "$");
    private static final Map<String, Integer> ZEROS = Map.of("mil", 3, "millones", 6, "billion", 9, "billones", 12);

    /** Patterns and their standard spelling, applied in this order. */
    private static final List<Map.Entry<String, String>> SPELLINGS = List.of(
            Map.entry("%|\\b(por ?ciento|porcentaje|per ?cent(age)?)\\b", " % "),
            Map.entry("\\bmm? ?(?=cop|usd|eur|\\$)|(?<=cop|usd|eur|\\$) ?mm?\\b|\\bmill(on|ions?)?\\b", " millones "),
            Map.entry("\\b(miles|thousands?)\\b", "mil"),
            Map.entry("\\bbillon\\b", "billones"),
            Map.entry("\\bbillions\\b", "billion"),
            Map.entry("us\\$|\\b(dolar(es)?|dollars?)\\b", " usd "),
            Map.entry("col\\$|\\bpesos?\\b", " cop "),
            Map.entry("€|\\beuros?\\b", " eur "),
            Map.entry("/|\\b(per|cada)\\b", " por "),
            Map.entry("\\b(de|of)\\b|[()]", " "));

    private TypedQuantity() {}

    /** @param unit of the field; if it is empty, only a plain number is read */
    public static Optional<BigDecimal> read(String typed, int decimals, String unit) {
        Optional<BigDecimal> plain = TypedNumber.read(typed, decimals);
        if (plain.isPresent() || unit.isBlank() || typed.length() > MAX_LENGTH) {
            return plain;
        }
        Matcher parts = PARTS.matcher(typed.replaceAll("\\p{Z}", " ").replace('\u2212', '-'));
        if (!parts.matches() || parts.group(1).contains("(")) {
            return Optional.empty();
        }
        List<String> expected = words(unit);
        boolean money = expected.stream().anyMatch(CURRENCIES::contains);
        String suffix = money ? parts.group(3).replaceFirst("^ *MM?\\b", "millones") : parts.group(3);
        List<String> given = words(parts.group(1) + " " + suffix);
        if (!given.stream().allMatch(it -> expected.contains(it) || ZEROS.containsKey(it) || money && it.equals("$"))) {
            return Optional.empty();
        }
        // "$ 325" in a field of millions, and "1,500 millones" anywhere, can each mean two numbers.
        boolean ambiguous = zeros(given) == 0
                ? zeros(expected) > 0
                : AMBIGUOUS.matcher(parts.group(2)).matches();
        return TypedNumber.read(parts.group(2), decimals)
                .filter(it -> !ambiguous)
                .map(it -> TypedNumber.plain(it.scaleByPowerOfTen(zeros(given) - zeros(expected))));
    }

    /** The scale. In a rate such as "casos por mil habitantes", the denominator does not count. */
    private static int zeros(List<String> words) {
        return words.stream()
                .takeWhile(it -> !it.equals("por"))
                .mapToInt(it -> ZEROS.getOrDefault(it, 0))
                .sum();
    }

    private static List<String> words(String text) {
        String standard = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT);
        for (Map.Entry<String, String> spelling : SPELLINGS) {
            standard = standard.replaceAll(spelling.getKey(), spelling.getValue());
        }
        return Stream.of(standard.split("\\s+")).filter(it -> !it.isEmpty()).toList();
    }
}
