package org.hito.portfolio.desk;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.platform.PageLimit;
import org.hito.platform.SearchWords;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** What was asked of a body or about a project: ballots and results stand in the history by their vote, and name neither. */
@Component
class VotedMatters {

    private static final String MATTERS =
            """
            WITH i AS (SELECT id FROM council_item WHERE body = :thing UNION SELECT id FROM council_item WHERE project = :thing)
            SELECT id FROM i UNION ALL SELECT r.id FROM council_round r JOIN i ON i.id = r.item
            """;

    /** The index of words finds the matters once, instead of each vote looking its own up. */
    private static final String CALLED =
            """
            SELECT r.id FROM council_round r WHERE r.item = ANY (ARRAY(
              SELECT id FROM (SELECT * FROM council_item WHERE search_title LIKE ANY (CAST((SELECT :titles) AS text[])) OFFSET 0) i
              ORDER BY submitted_at DESC, id LIMIT :most))
            ORDER BY r.opened_at DESC, r.id LIMIT :most
            """;

    private final JdbcClient jdbc;
    private final ItemTitles titles;

    VotedMatters(JdbcClient jdbc, ItemTitles titles) {
        this.jdbc = jdbc;
        this.titles = titles;
    }

    /** Ids of the questions and of their votes; none for other things. */
    Set<UUID> of(UUID thing) {
        return jdbc.sql(MATTERS).param("thing", thing).query(UUID.class).set();
    }

    /** Ids of the newest votes on what has this word in its title: who was refused something there is on record with its address. */
    Set<UUID> called(String word, Locale language) {
        return jdbc.sql(CALLED)
                .param(
                        "titles",
                        Stream.concat(Stream.of(SearchWords.patterns(word)), composed(word, language))
                                .toArray(String[]::new))
                .param("most", PageLimit.MAX)
                .query(UUID.class)
                .set();
    }

    /** Patterns of titles on record that the application composed, and that have this word for whoever reads them in this language. */
    List<String> titled(String word, Locale language) {
        return composed(word, language).map(it -> "%\"" + it).toList();
    }

    private Stream<String> composed(String word, Locale language) {
        return titles.keptFor(word, language).stream()
                .map(it -> SearchWords.literally(SearchWords.whole(it)).replaceAll("\\{\\d}", "%") + "%");
    }
}
