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
public final class QuantityParser {

    private static final int MAX_LENGTH = 200;
    private static final Pattern PARTS = Pattern.compile("([^0-9-]*)(-?[0-9](?:[0-9.,' ]*[0-9])?)(.*)");
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[0-9]{1,3},[0-9]{3}");
    private static final Set<String> CURRENCIES = Set.of("cop", "usd", "eur", "$");
    private static final Map<String, Integer> ZEROS = Map.of("mil", 3, "millones", 6, "billion", 9, "billones", 12);

    /** Patterns and their standard spelling, applied in this order. */
    private static final List<Map.Entry<Pattern, String>> SPELLINGS = List.of(
            spelling("%|\\b(por ?ciento|porcentaje|per ?cent(age)?)\\b", " % "),
            spelling("\\bmm? ?(?=cop|usd|eur|\\$)|(?<=cop|usd|eur|\\$) ?mm?\\b|\\bmill(on|ions?)?\\b", " millones "),
            spelling("\\b(miles|thousands?)\\b", "mil"),
            spelling("\\bbillon\\b", "billones"),
            spelling("\\bbillions\\b", "billion"),
            spelling("us\\$|u\\$s|\\b(dolar(es)?|dollars?)\\b", " usd "),
            spelling("col\\$|\\bpesos?( colombianos?)?\\b|\\bm/?cte\\b", " cop "),
            spelling("€|\\beuros?\\b", " eur "),
            spelling("/|\\b(per|cada)\\b", " por "),
            spelling("\\b(de|of)\\b|[().]", " "));

    private QuantityParser() {}

    /** @param unit of the field; if it is empty, only a plain number is read */
    public static Optional<BigDecimal> read(String typed, int decimals, String unit) {
        Optional<BigDecimal> plain = TypedNumberParser.read(typed, decimals);
        if (plain.isPresent() || unit.isBlank() || typed.length() > MAX_LENGTH) {
            return plain;
        }
        Matcher parts = PARTS.matcher(typed.replaceAll("\\p{Z}", " ").replace('\u2212', '-'));
        if (!parts.matches() || parts.group(1).matches(".*[(.].*")) {
            return Optional.empty();
        }
        // "1,500 millones" can mean two numbers.
        if (AMBIGUOUS.matcher(parts.group(2)).matches()
                && zeros(words(parts.group(1), parts.group(3), words(unit))) > 0) {
            return Optional.empty();
        }
        return powerOfTen(parts.group(1), parts.group(3), unit)
                .flatMap(power -> TypedNumberParser.read(parts.group(2), decimals)
                        .map(it -> TypedNumberParser.plain(it.scaleByPowerOfTen(power))));
    }

    /** The power of ten that converts a number with this text around it to the unit; empty if the text names another unit. */
    public static Optional<Integer> powerOfTen(String prefix, String suffix, String unit) {
        List<String> expected = words(unit);
        List<String> given = words(prefix, suffix, expected);
        boolean sameUnit = given.stream()
                .allMatch(
                        it -> expected.contains(it) || ZEROS.containsKey(it) || (isMoney(expected) && it.equals("$")));
        // "$ 325" in a field of millions can mean two numbers.
        boolean ambiguous = zeros(given) == 0 && zeros(expected) > 0;
        return sameUnit && !ambiguous ? Optional.of(zeros(given) - zeros(expected)) : Optional.empty();
    }

    private static Map.Entry<Pattern, String> spelling(String pattern, String standard) {
        return Map.entry(Pattern.compile(pattern), standard);
    }

    /** Whether the text has a percent or currency sign although the unit is no percentage or currency. */
    public static boolean hasOtherSymbol(String typed, String unit) {
        return (typed.contains("%") && !isPercentage(unit)) || (typed.contains("$") && !isMoney(words(unit)));
    }

    /** Whether the unit is a percentage, however it is spelled. */
    public static boolean isPercentage(String unit) {
        return words(unit).contains("%");
    }

    /** Whether a number in the written unit needs no conversion. An empty one is the expected one. */
    public static boolean isSameUnit(String written, String unit) {
        return written.isEmpty()
                || words(written).equals(words(unit))
                || powerOfTen("", written, unit).equals(Optional.of(0));
    }

    /** The power of ten that a unit names: 6 for "millones de pesos". */
    public static int scale(String unit) {
        return zeros(words(unit));
    }

    private static boolean isMoney(List<String> unit) {
        return unit.stream().anyMatch(CURRENCIES::contains);
    }

    /** The scale. In a rate such as "casos por mil habitantes", the denominator does not count. */
    private static int zeros(List<String> words) {
        return words.stream()
                .takeWhile(it -> !it.equals("por"))
                .mapToInt(it -> ZEROS.getOrDefault(it, 0))
                .sum();
    }

    private static List<String> words(String prefix, String suffix, List<String> unit) {
        return words(prefix + " " + (isMoney(unit) ? suffix.replaceFirst("^ *MM?\\b(?!/[Cc])", "millones") : suffix));
    }

    private static List<String> words(String text) {
        String standard = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT);
        for (Map.Entry<Pattern, String> spelling : SPELLINGS) {
            standard = spelling.getKey().matcher(standard).replaceAll(spelling.getValue());
        }
        return Stream.of(standard.split("\\s+")).filter(it -> !it.isEmpty()).toList();
    }
}
