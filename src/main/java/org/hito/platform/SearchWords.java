package org.hito.platform;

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

/** What somebody types into a search box, as patterns for texts that are kept in lower case and without accents. */
public final class SearchWords {

    private static final int LONGEST = 100;
    private static final int TELLING = 3;
    private static final int NEVER_KEPT = 0;
    private static final Pattern TRIGRAM = Pattern.compile("[\\p{L}\\p{N}]{3}");
    private static final Pattern ACCENT = Pattern.compile("\\p{M}");

    private SearchWords() {}

    /** One {@code LIKE} pattern a word, all of which must be met. */
    public static String[] patterns(String typed) {
        return Arrays.stream(plain(typed).split("\\s+"))
                .filter(word -> !word.isEmpty())
                .map(word -> "%" + literally(word) + "%")
                .toArray(String[]::new);
    }

    /**
     * The {@link #patterns} as the value of a statement, which is then planned for these words. A plan that PostgreSQL keeps takes all
     * words to be rare, and for a common one gathers every row before it takes the first.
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
                // the patterns hold nothing that is to be given back
            }
        };
    }

    /** A text in a {@code LIKE} pattern, where none of its signs stands for others. */
    public static String literally(String text) {
        return text.replace("\\", "\\\\").replace("%", "\\%").replace("_", "\\_");
    }

    /** The one of {@link #patterns} that fits the fewest texts, as far as its length tells: no index takes {@code LIKE ALL}. */
    public static String longest(String typed) {
        return telling(typed).stream().findFirst().orElse("%");
    }

    /** The longest few of them, in that order: they tell most, and each costs a look through an index. */
    public static List<String> telling(String typed) {
        return Arrays.stream(patterns(typed))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .limit(TELLING)
                .toList();
    }

    /**
     * The column as a statement holds it against that one of {@link #patterns}. An index of trigrams knows nothing of fewer than three
     * letters, and a plan that was kept from longer words would read all of it for them.
     */
    public static String against(String column, String pattern) {
        return isIndexed(pattern) ? column : "(" + column + " || '')";
    }

    /** Whether an index of trigrams knows anything of that one of {@link #patterns}. */
    public static boolean isIndexed(String pattern) {
        return TRIGRAM.matcher(pattern).find();
    }

    /** In lower case, without accents. */
    public static String plain(String typed) {
        return whole(typed.length() > LONGEST ? typed.substring(0, LONGEST) : typed);
    }

    /** The same of a text that is longer than what people type. */
    public static String whole(String text) {
        return ACCENT.matcher(Normalizer.normalize(text, Normalizer.Form.NFD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT)
                .strip();
    }

    /** The same of a text in the database that is kept as it was written, as SQL; indexes spell it the same. */
    public static String plainSql(String text) {
        return "lower(regexp_replace(normalize(" + text + ", NFD), '[\\u0300-\\u036F]', '', 'g'))";
    }
}
