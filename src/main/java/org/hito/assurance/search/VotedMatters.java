package org.hito.assurance.search;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.search.AuditSearchQueryBuilder;
import org.hito.council.item.ItemTitles;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.text.SearchPatterns;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the ids of the matters and voting rounds that belong to a council or project, for the audit log search. The
 * search needs them because the audit entries of ballots and results name only their round.
 */
@Component
class VotedMatters {

    /** The id is inlined, so that PostgreSQL can plan differently for a council and a project. */
    private static final String MATTERS = """
            SELECT CAST('%1$s' AS uuid) AS id
            UNION ALL SELECT id FROM council_item_view WHERE body = '%1$s' OR project = '%1$s'
            UNION ALL SELECT r.id FROM council_round_view r JOIN council_item_view i ON i.id = r.item WHERE i.body = '%1$s' OR i.project = '%1$s'
            """;

    /** The text index finds the matters once, instead of each round looking up its own. */
    private static final String CALLED = """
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

    /** Returns the id together with the ids of its matters and rounds, or empty if there are too many. */
    Optional<Set<UUID>> idsIfFew(UUID thing) {
        return Optional.of(jdbc.sql(all(thing) + " LIMIT " + (AuditSearchQueryBuilder.FEW_IDS + 1))
                        .query(UUID.class)
                        .set())
                .filter(it -> it.size() <= AuditSearchQueryBuilder.FEW_IDS);
    }

    /** The SQL query for all of these ids. */
    String all(UUID thing) {
        return MATTERS.formatted(thing);
    }

    /**
     * The ids of the newest rounds whose matter has this word in its title. A rejected request on a round is logged with its
     * URL.
     */
    Set<UUID> roundsTitled(String word, Locale language) {
        return jdbc.sql(CALLED)
                .param(
                        "titles",
                        Stream.concat(Stream.of(SearchPatterns.patterns(word)), composed(word, language))
                                .toArray(String[]::new))
                .param("most", PageLimit.MAX)
                .query(UUID.class)
                .set();
    }

    /** Patterns for stored, application-generated titles that contain this word when displayed in this language. */
    List<String> titled(String word, Locale language) {
        return composed(word, language).map(it -> "%\"" + it).toList();
    }

    private Stream<String> composed(String word, Locale language) {
        return titles.storedVariants(word, language).stream()
                .map(it -> SearchPatterns.escapeLike(SearchPatterns.plainFullText(it))
                                .replaceAll("\\{\\d}", "%") + "%");
    }
}
