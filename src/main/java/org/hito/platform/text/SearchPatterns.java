package org.hito.platform.text;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.postgresql.PGStatement;
import org.springframework.jdbc.support.SqlValue;

/** Converts search input into SQL patterns for text that is stored in lower case and without accents. */
public final class SearchPatterns {

    /** How many characters of a search are used. */
    public static final int LONGEST = 100;

    /** The same for the words of an audit search. */
    public static final int LONGEST_IN_AUDIT = 400;

    private static final int TELLING = 3;
    private static final int NEVER_KEPT = 0;
    private static final Pattern TRIGRAM = Pattern.compile("[\\p{L}\\p{N}]{3}");
    private static final Pattern ACCENT = Pattern.compile("\\p{M}");

    private SearchPatterns() {}

    /** Returns one {@code LIKE} pattern per word. All of them must match. */
    public static String[] patterns(String typed) {
        return Arrays.stream(plain(typed).split("\\s+"))
                .filter(word -> !word.isEmpty())
                .map(word -> "%" + escapeLike(word) + "%")
                .toArray(String[]::new);
    }

    /**
     * The {@link #patterns} as a statement parameter that forces a custom query plan. PostgreSQL's cached plan assumes that
     * all words are rare, and for a common word collects every row before returning the first.
     */
    public static SqlValue all(String typed) {
        String[] patterns = patterns(typed);
        return new SqlValue() {
            @Override
            public void setValue(PreparedStatement statement, int place) throws SQLException {
                if (patterns.length > 0) {
                    statement.unwrap(PGStatement.class).setPrepareThreshold(NEVER_KEPT);
                }
                statement.setObject(place, patterns);
            }

            @Override
            public void cleanup() {
                // there are no resources to release
            }
        };
    }

    /** Escapes the wildcards of a text for use in a {@code LIKE} pattern. */
    public static String escapeLike(String text) {
        return text.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
    }

    /**
     * The longest, and so probably most selective, of the {@link #patterns}. Needed because no index supports {@code LIKE
     * ALL}.
     */
    public static String longest(String typed) {
        return mostSelective(typed).stream().findFirst().orElse("%");
    }

    /** The few longest patterns, longest first. They are the most selective, and each costs an index scan. */
    public static List<String> mostSelective(String typed) {
        return Arrays.stream(patterns(typed))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .limit(TELLING)
                .toList();
    }

    /**
     * The column expression to compare with one of the {@link #patterns}. It bypasses the trigram index for words of fewer
     * than three letters, for which a plan cached from longer words would scan the whole index.
     */
    public static String columnFor(String column, String pattern) {
        return isIndexed(pattern) ? column : "(" + column + " || '')";
    }

    /** Whether a trigram index can be used for this one of the {@link #patterns}. */
    public static boolean isIndexed(String pattern) {
        return TRIGRAM.matcher(pattern).find();
    }

    /** In lower case, without accents. */
    public static String plain(String typed) {
        return plainFullText(typed.length() > LONGEST ? typed.substring(0, LONGEST) : typed);
    }

    /** Like {@link #plain}, but without the length limit for search input. */
    public static String plainFullText(String text) {
        return ACCENT.matcher(Normalizer.normalize(text, Normalizer.Form.NFD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT)
                .strip();
    }

    /** The SQL expression that normalises a stored text in the same way. Indexes use the identical expression. */
    public static String plainSql(String text) {
        return "lower(regexp_replace(normalize(" + text + ", NFD), '[\\u0300-\\u036F]', '', 'g'))";
    }
}
