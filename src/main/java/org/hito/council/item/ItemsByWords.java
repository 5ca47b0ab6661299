package org.hito.council.item;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.SearchWords;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Items that may have what somebody typed, whoever sees them. Lists go through their rounds from the newest on until a page is full,
 * which for words that few have would be all of them; so those few are found first.
 */
@Component
public class ItemsByWords {

    private static final int FEW = 500;

    /**
     * Where a word may stand. Both take its number, and the texts of initiatives and of conditions as they are held against it.
     *
     * @param gathered query for the items that have it; each part has an index
     * @param having the same as a condition over {@code council_item i}
     */
    private record Places(String gathered, String having) {}

    private static final Places IN_NAME = new Places(
            """
            SELECT id FROM council_item WHERE search_title LIKE :word%1$d
            UNION ALL SELECT i.id FROM initiative_view n JOIN council_item i ON i.initiative = n.id WHERE %2$s LIKE :word%1$d
            """,
            "i.search_title LIKE :word%1$d OR i.initiative IN (SELECT id FROM initiative_view n WHERE %2$s LIKE :word%1$d)");

    private static final Places ANYWHERE = new Places(
            IN_NAME.gathered
                    + """
                    UNION ALL SELECT id FROM council_item WHERE search_text LIKE :word%1$d
                    UNION ALL SELECT item FROM council_condition WHERE %3$s LIKE :word%1$d
                    """,
            IN_NAME.having
                    + " OR i.search_text LIKE :word%1$d OR i.id IN (SELECT item FROM council_condition WHERE %3$s LIKE :word%1$d)");

    /**
     * What a statement puts before its own look at the words, which costs more. Neither condition leaves out an item that has them all.
     *
     * @param few the items, unless they are many
     * @param mayFit a condition over {@code council_item i}
     * @param words the patterns that it names
     */
    public record Candidates(Optional<List<UUID>> few, String mayFit, List<String> words) {

        static final Candidates ALL = new Candidates(Optional.empty(), "true", List.of());

        /** A condition over {@code council_round r}. */
        public String among() {
            return few.isEmpty() ? "true" : "r.item = ANY (:few)";
        }

        public StatementSpec bind(StatementSpec statement) {
            return named(statement, words)
                    .param("few", few.map(it -> it.toArray(UUID[]::new)).orElse(null));
        }
    }

    private final JdbcClient jdbc;

    ItemsByWords(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** By their title or their initiative. */
    public Candidates called(String typed) {
        return in(IN_NAME, typed);
    }

    /** By their papers and conditions as well. */
    public Candidates saying(String typed) {
        return in(ANYWHERE, typed);
    }

    private Candidates in(Places places, String typed) {
        List<String> words = SearchWords.telling(typed);
        if (words.isEmpty()) {
            return Candidates.ALL;
        }
        boolean indexed = SearchWords.isIndexed(words.get(0));
        Optional<List<UUID>> few = indexed ? few(of(places.gathered, words, 0), words) : Optional.empty();
        if (few.isEmpty() && (!indexed || words.size() > 1)) {
            few = few(withAll(places, words), words);
        }
        return few.isEmpty() && indexed
                ? new Candidates(few, "(" + of(places.having, words, 0) + ")", words)
                : new Candidates(few, "true", words);
    }

    private static String withAll(Places places, List<String> words) {
        return IntStream.range(0, words.size())
                .mapToObj(n -> of(places.having, words, n))
                .collect(Collectors.joining(") AND (", "SELECT i.id FROM council_item i WHERE (", ")"));
    }

    private static String of(String sql, List<String> words, int n) {
        return sql.formatted(
                n,
                SearchWords.against("n.search_text", words.get(n)),
                SearchWords.against(SearchWords.plainSql("text"), words.get(n)));
    }

    /** An item counts once for each place that has the word, so that gathering can stop early. */
    private Optional<List<UUID>> few(String query, List<String> words) {
        return Optional.of(named(jdbc.sql(query + " LIMIT " + (FEW + 1)), words)
                        .query(UUID.class)
                        .list())
                .filter(it -> it.size() <= FEW)
                .map(it -> it.stream().distinct().toList());
    }

    private static StatementSpec named(StatementSpec statement, List<String> words) {
        StatementSpec named = statement;
        for (int n = 0; n < words.size(); n++) {
            named = named.param("word" + n, words.get(n));
        }
        return named;
    }
}
