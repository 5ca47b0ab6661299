package org.hito.spreadsheet.value;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.spreadsheet.table.Sheet;

/** The scale (thousands or millions) that a heading or title states for its numbers. Its label takes a number as its argument. */
public enum StatedScale {
    BILLIONS(9, "miles de millones|mil millones|billions?"),
    MILLIONS(6, "mill(ones|[oó]n|ions?)|mm(cop|usd|eur)?"),
    THOUSANDS(3, "miles|mil|thousands?");

    private final int zeros;
    private final Pattern pattern;

    StatedScale(int zeros, String pattern) {
        this.zeros = zeros;
        this.pattern = Pattern.compile(
                "(?<!\\p{L})(" + pattern + ")(?!\\p{L})", Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    public static Optional<StatedScale> in(String text) {
        return Stream.of(values()).filter(it -> it.pattern.matcher(text).find()).findFirst();
    }

    /** What a heading, or else a title or a footnote of its sheet, says about the scale. */
    public static Optional<StatedScale> in(String heading, Sheet sheet) {
        return Stream.concat(Stream.of(heading), sheet.notes())
                .flatMap(it -> in(it).stream())
                .findFirst();
    }

    public int zeros() {
        return zeros;
    }
}
