package org.hito.organisation.register;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.text.NameNormaliser;
import org.hito.platform.text.SearchPatterns;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Searches participants by name. */
@Component
public class ParticipantSearch {

    public record Found(UUID id, UUID initiative, String name) {}

    private static final int FEW = 500;

    /** Visibility is checked in sort order, until there are enough results. */
    private static final String FOUND = """
            SELECT a.id, a.initiative, a.name FROM (SELECT * FROM actor WHERE %1$s AND %2$s AND name_key LIKE ALL (:words) ORDER BY %3$s %5$s) a
            WHERE (SELECT %4$s FROM initiative_view i WHERE i.id = a.initiative)
            ORDER BY %3$s LIMIT :limit
            """;

    /** Makes PostgreSQL collect all matches and then sort them. */
    private static final String GATHERED = "OFFSET 0";

    /** Makes PostgreSQL expect an early stop, so that it scans the name index instead of sorting tens of thousands of rows. */
    private static final String ONE_BY_ONE = "LIMIT (SELECT NULL::int)";

    private static final String BY_NAME = "name_key, id";

    /** A prefix match by character, independent of the database's collation. */
    private static final String BEGINS = "name_key ~>=~ :begin AND name_key ~<~ (:begin || chr(1114111))";

    private final JdbcClient jdbc;
    private final InitiativeAccess access;

    ParticipantSearch(JdbcClient jdbc, InitiativeAccess access) {
        this.jdbc = jdbc;
        this.access = access;
    }

    /**
     * Searches the participants of initiatives that the current user sees, sorted by name, with prefix matches first. If
     * there are many matches, the prefix matches are read first and the others only fill the remaining space.
     */
    public List<Found> find(String text, int limit) {
        UUID[] few = few(SearchPatterns.mostSelective(text));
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
                        jdbc.sql(FOUND.formatted(InitiativeAccess.SEES_ANY, which, order, ParticipantTable.SEEN, way)))
                .param("few", few)
                .param("begin", NameNormaliser.of(text))
                .param("words", SearchPatterns.all(text))
                .param("limit", limit)
                .query(Found.class)
                .list();
    }

    /** The ids that match all search terms, limited to {@code FEW} + 1. */
    private UUID[] few(List<String> terms) {
        return jdbc.sql(terms.stream()
                        .map(it -> " AND " + SearchPatterns.columnFor("name_key", it) + " LIKE ?")
                        .collect(Collectors.joining("", "SELECT id FROM actor WHERE true", " LIMIT " + (FEW + 1))))
                .params(terms)
                .query(UUID.class)
                .list()
                .toArray(UUID[]::new);
    }
}
