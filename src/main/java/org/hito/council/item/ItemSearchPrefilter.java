package org.hito.council.item;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.text.SearchPatterns;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * Speeds up the text search in lists of council votes, by first finding the matters that may match. Otherwise a list
 * would scan votes from the newest until its page is full, which for a rare term means all of them. It does not check
 * access.
 */
@Component
public class ItemSearchPrefilter {

    private static final int FEW = 500;

    /**
     * The columns in which to search for a term. Both SQL templates take the term's index and the searchable text
     * expressions of initiatives and conditions.
     *
     * @param gathered a query for the matching matters; each part uses an index
     * @param having the same as a condition on {@code council_item i}
     */
    private record SearchColumns(String gathered, String having) {}

    private static final SearchColumns IN_NAME = new SearchColumns(
            """
            SELECT id FROM council_item WHERE search_title LIKE :word%1$d
            UNION ALL SELECT i.id FROM initiative_view n JOIN council_item i ON i.initiative = n.id WHERE %2$s LIKE :word%1$d
            """,
            "i.search_title LIKE :word%1$d OR i.initiative IN (SELECT id FROM initiative_view n WHERE %2$s LIKE :word%1$d)");

    private static final SearchColumns ANYWHERE = new SearchColumns(
            IN_NAME.gathered + """
                    UNION ALL SELECT id FROM council_item WHERE search_text LIKE :word%1$d
                    UNION ALL SELECT item FROM council_condition WHERE %3$s LIKE :word%1$d
                    """,
            IN_NAME.having
                    + " OR i.search_text LIKE :word%1$d OR i.id IN (SELECT item FROM council_condition WHERE %3$s LIKE :word%1$d)");

    /**
     * Cheap conditions that a query applies before its own, more expensive text match. Neither excludes a matter that has
     * all the terms.
     *
     * @param few the matching matters, unless there are many
     * @param mayFit a condition on {@code council_item i}
     * @param words the patterns that the condition refers to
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

    ItemSearchPrefilter(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Searches titles and initiatives. */
    public Candidates byTitle(String typed) {
        return in(IN_NAME, typed);
    }

    /** Searches titles, initiatives, documents and conditions. */
    public Candidates byFullText(String typed) {
        return in(ANYWHERE, typed);
    }

    private Candidates in(SearchColumns searchColumns, String typed) {
        List<String> terms = SearchPatterns.mostSelective(typed);
        if (terms.isEmpty()) {
            return Candidates.ALL;
        }
        boolean indexed = SearchPatterns.isIndexed(terms.get(0));
        Optional<List<UUID>> few = indexed ? few(of(searchColumns.gathered, terms, 0), terms) : Optional.empty();
        if (few.isEmpty() && (!indexed || terms.size() > 1)) {
            few = few(withAll(searchColumns, terms), terms);
        }
        return few.isEmpty() && indexed
                ? new Candidates(few, "(" + of(searchColumns.having, terms, 0) + ")", terms)
                : new Candidates(few, "true", terms);
    }

    private static String withAll(SearchColumns searchColumns, List<String> terms) {
        return IntStream.range(0, terms.size())
                .mapToObj(n -> of(searchColumns.having, terms, n))
                .collect(Collectors.joining(") AND (", "SELECT i.id FROM council_item i WHERE (", ")"));
    }

    private static String of(String sql, List<String> terms, int n) {
        return sql.formatted(
                n,
                SearchPatterns.columnFor("n.search_text", terms.get(n)),
                SearchPatterns.columnFor(SearchPatterns.plainSql("text"), terms.get(n)));
    }

    /** A matter counts once per column that has the term, so that the query can stop early. */
    private Optional<List<UUID>> few(String query, List<String> terms) {
        return Optional.of(named(jdbc.sql(query + " LIMIT " + (FEW + 1)), terms)
                        .query(UUID.class)
                        .list())
                .filter(it -> it.size() <= FEW)
                .map(it -> it.stream().distinct().toList());
    }

    private static StatementSpec named(StatementSpec statement, List<String> terms) {
        StatementSpec named = statement;
        for (int n = 0; n < terms.size(); n++) {
            named = named.param("word" + n, terms.get(n));
        }
        return named;
    }
}
