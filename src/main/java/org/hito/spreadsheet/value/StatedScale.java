package org.hito.spreadsheet.value;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The scale (thousands or millions) that a text states, in words or abbreviated. Its label takes a number as its argument. */
public enum StatedScale {
    TRILLIONS(12, "billones", "billones|trillions?", "tn"),
    BILLIONS(9, "miles de millones", "mil(es de)? mill(ones)?|billions?", "bn|MMM"),
    MILLIONS(
            6,
            "millones",
            "mill(ones|[oó]n|ions?|s)?|mlls?|mlns?|mm ?(cop|usd|eur)|m(cop|usd|eur)|[x×] ?1([.,]?000){2}",
            "MM?|mm(?= ?\\$)|mn"),
    THOUSANDS(
            3,
            "miles",
            "miles|(?<![\\dx] )mil|thousands?|k(cop|usd|eur)|(?<!\\d )[x×] ?1[.,]?000",
            "[kK]|['’]?000'?s?");

    private static final String MONEY = "(?:cop|usd|eur|us\\$|\\$|€|pesos|d[oó]lares)";
    private static final Pattern RATE = Pattern.compile("(?i)\\b(por|per|cada) (cien |\\d+ )?(mil|thousand)\\p{L}*");

    private final int zeros;
    private final String words;
    private final Pattern pattern;

    /** @param symbol counts only in brackets, after "en" or beside a currency */
    StatedScale(int zeros, String words, String spellings, String symbol) {
        this.zeros = zeros;
        this.words = words;
        this.pattern = Pattern.compile("(?iu)(?<![\\p{L}\\d])(" + spellings + ")(?![\\p{L}\\d])"
                + "|([(\\[]|\\b[ei]n |" + MONEY + " ?)(?-i:" + symbol + ")\\.?($|[)\\]])"
                + "|(?<![\\p{L}\\d.,'’]|\\d )(?-i:" + symbol + ") ?(de )?" + MONEY);
    }

    /** The denominator of a rate, as in "casos por mil habitantes", is no scale. */
    public static Optional<StatedScale> in(String text) {
        String withoutRate = RATE.matcher(text).replaceAll(" ");
        return Stream.of(values())
                .filter(it -> it.pattern.matcher(withoutRate).find())
                .findFirst();
    }

    public int zeros() {
        return zeros;
    }

    /** As the unit of an indicator spells it. */
    String words() {
        return words;
    }
}
