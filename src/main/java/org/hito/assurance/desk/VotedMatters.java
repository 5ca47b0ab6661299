package org.hito.assurance.desk;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.word.WordFinder;
import org.hito.council.item.ItemTitles;
import org.hito.platform.PageLimit;
import org.hito.platform.SearchWords;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** What was asked of a body or about a project: ballots and results stand in the history by their vote, and name neither. */
@Component
class VotedMatters {

    /** The id is written out, so that PostgreSQL knows a council from a project. */
    private static final String MATTERS =
            """
            SELECT CAST('%1$s' AS uuid) AS id
            UNION ALL SELECT id FROM council_item_view WHERE body = '%1$s' OR project = '%1$s'
            UNION ALL SELECT r.id FROM council_round_view r JOIN council_item_view i ON i.id = r.item WHERE i.body = '%1$s' OR i.project = '%1$s'
            """;

    /** The index of words finds the matters once, instead of each vote looking its own up. */
    private static final String CALLED =
            """
            SELECT r.id FROM council_round_view r WHERE r.item = ANY (ARRAY(
              SELECT id FROM (SELECT * FROM council_item_view WHERE search_title LIKE ANY (CAST((SELECT :titles) AS text[])) OFFSET 0) i
              ORDER BY submitted_at DESC, id LIMIT :most))
            ORDER BY r.opened_at DESC, r.id LIMIT :most
            """;

    private final JdbcClient jdbc;
    private final ItemTitles titles;

    VotedMatters(JdbcClient jdbc, ItemTitles titles) {
        this.jdbc = jdbc;
        this.titles = titles;
    }

    /** Its own id with those of its questions and their votes, unless they are many. */
    Optional<Set<UUID>> few(UUID thing) {
        return Optional.of(jdbc.sql(all(thing) + " LIMIT " + (WordFinder.FEW_IDS + 1))
                        .query(UUID.class)
                        .set())
                .filter(it -> it.size() <= WordFinder.FEW_IDS);
    }

    /** The query for all of them. */
    String all(UUID thing) {
        return MATTERS.formatted(thing);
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
