package org.hito.council.item;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.SearchWords;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Items that may have what somebody typed, whoever sees them. Lists go through their rounds from the newest on until a page is full,
 * which for words that few have would be all of them; so those few are found first. No answer says that they are many.
 */
@Component
public class ItemsByWords {

    private static final int FEW = 500;

    /** The longest ones tell most, and each costs a look through initiatives and conditions. */
    private static final int WORDS = 3;

    /** Both halves have an index, which takes a single word. */
    private static final String CALLED =
            """
            SELECT id FROM council_item WHERE %s LIKE ?
            UNION ALL SELECT i.id FROM initiative n JOIN council_item i ON i.initiative = n.id WHERE %s LIKE ?
            LIMIT %d
            """;

    private static final String IN_NAME =
            "i.search_title LIKE :word%1$d OR i.initiative IN (SELECT id FROM initiative WHERE %2$s LIKE :word%1$d)";

    private static final String ANYWHERE = IN_NAME
            + " OR i.search_text LIKE :word%1$d OR i.id IN (SELECT item FROM council_condition WHERE %3$s LIKE :word%1$d)";

    private final JdbcClient jdbc;

    ItemsByWords(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** By their title or their initiative. */
    public Optional<UUID[]> called(String typed) {
        String word = SearchWords.longest(typed);
        List<String> words = SearchWords.longest(typed, WORDS);
        return few(jdbc.sql(CALLED.formatted(
                                SearchWords.against("search_title", word),
                                SearchWords.against("n.search_text", word),
                                FEW + 1))
                        .params(word, word))
                .or(() -> words.size() > 1 ? withAll(words, IN_NAME) : Optional.empty());
    }

    /** By their papers and conditions as well. */
    public Optional<UUID[]> saying(String typed) {
        List<String> words = SearchWords.longest(typed, WORDS);
        return words.isEmpty() ? Optional.empty() : withAll(words, ANYWHERE);
    }

    private Optional<UUID[]> withAll(List<String> words, String having) {
        JdbcClient.StatementSpec query = jdbc.sql(IntStream.range(0, words.size())
                .mapToObj(n -> having.formatted(
                        n,
                        SearchWords.against("search_text", words.get(n)),
                        SearchWords.against(SearchWords.plainSql("text"), words.get(n))))
                .collect(Collectors.joining(
                        ") AND (", "SELECT i.id FROM council_item i WHERE (", ") LIMIT " + (FEW + 1))));
        for (int n = 0; n < words.size(); n++) {
            query = query.param("word" + n, words.get(n));
        }
        return few(query);
    }

    private static Optional<UUID[]> few(JdbcClient.StatementSpec query) {
        return Optional.of(query.query(UUID.class).list().toArray(UUID[]::new)).filter(it -> it.length <= FEW);
    }
}
