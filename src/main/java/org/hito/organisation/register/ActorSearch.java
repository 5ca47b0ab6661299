package org.hito.organisation.register;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.PlainName;
import org.hito.platform.SearchWords;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds actors by words of their name. */
@Component
public class ActorSearch {

    public record Found(UUID id, UUID initiative, String name) {}

    private static final int FEW = 500;

    /** Whether the reader sees one is asked in their order, until there are enough. */
    private static final String FOUND =
            """
            SELECT a.id, a.initiative, a.name FROM (SELECT * FROM actor WHERE %1$s AND %2$s AND name_key LIKE ALL (:words) ORDER BY %3$s %5$s) a
            WHERE (SELECT %4$s FROM initiative_view i WHERE i.id = a.initiative)
            ORDER BY %3$s LIMIT :limit
            """;

    /** All that fit are gathered and put in order. */
    private static final String GATHERED = "OFFSET 0";

    /** Expecting to stop early, PostgreSQL goes along the index of names instead of putting tens of thousands in order. */
    private static final String ONE_BY_ONE = "LIMIT (SELECT NULL::int)";

    private static final String BY_NAME = "name_key, id";

    /** Letter by letter, whatever the order of names in the language of the database. */
    private static final String BEGINS = "name_key ~>=~ :begin AND name_key ~<~ (:begin || chr(1114111))";

    private final JdbcClient jdbc;
    private final InitiativeAccess access;

    ActorSearch(JdbcClient jdbc, InitiativeAccess access) {
        this.jdbc = jdbc;
        this.access = access;
    }

    /**
     * Actors of initiatives that the acting person sees, by name, those first that begin with the text. Where many have the words, those are
     * looked at first, and the others only for what room is left.
     */
    public List<Found> find(String text, int limit) {
        UUID[] few = few(SearchWords.telling(text));
        if (few.length == 0) {
            return List.of();
        }
        if (few.length <= FEW) {
            return read(text, "id = ANY (:few)", "NOT starts_with(name_key, :begin), " + BY_NAME, GATHERED, few, limit);
        }
        List<Found> found = new ArrayList<>(read(text, BEGINS, BY_NAME, GATHERED, few, limit));
        if (found.size() < limit) {
            found.addAll(
                    read(text, "NOT starts_with(name_key, :begin)", BY_NAME, ONE_BY_ONE, few, limit - found.size()));
        }
        return found;
    }

    private List<Found> read(String text, String which, String order, String way, UUID[] few, int limit) {
        return access.bind(
                        jdbc.sql(FOUND.formatted(InitiativeAccess.SEES_ANY, which, order, InitiativeAccess.SEEN, way)))
                .param("few", few)
                .param("begin", PlainName.of(text))
                .param("words", SearchWords.all(text))
                .param("limit", limit)
                .query(Found.class)
                .list();
    }

    /** Those with all of these words, and one more than a few where there are more. */
    private UUID[] few(List<String> words) {
        return jdbc.sql(words.stream()
                        .map(it -> " AND " + SearchWords.against("name_key", it) + " LIKE ?")
                        .collect(Collectors.joining("", "SELECT id FROM actor WHERE true", " LIMIT " + (FEW + 1))))
                .params(words)
                .query(UUID.class)
                .list()
                .toArray(UUID[]::new);
    }
}
