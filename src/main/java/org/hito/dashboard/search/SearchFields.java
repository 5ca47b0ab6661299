package org.hito.dashboard.search;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.RecordTypes;
import org.hito.audit.record.Searchable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * The searchable text fields of all record types, with a fast query for those that contain a search word.
 *
 * <p>PostgreSQL plans each search anew, and planning it for every field takes far longer than running it. So a fixed
 * statement, whose plan is cached, first finds the few fields that contain the word at all.
 */
@Component
class SearchFields {

    /** @param text one of the SQL expressions in {@link Searchable#texts} */
    record Field(Searchable search, ReadRule rule, String text) {

        private static final Pattern ALIAS = Pattern.compile("(\\w+)\\.");

        /** The indexed table of the text, with its alias. With the joins, a cached plan could start at a table without that index. */
        String table() {
            return ALIAS.matcher(text)
                    .results()
                    .flatMap(alias -> Pattern.compile("(?:^|JOIN )(\\w+ " + alias.group(1) + ")\\b")
                            .matcher(search.from())
                            .results())
                    .map(it -> it.group(1))
                    .findFirst()
                    .orElse(search.from());
        }
    }

    private static final String CONTAINS =
            "SELECT %d WHERE EXISTS (SELECT 1 FROM %s WHERE searchable_text(%s) LIKE wanted.pattern)";

    /** The subquery hides the patterns from the planner, which would otherwise make a plan for each search. */
    private static final String CONTAINING =
            "SELECT found.field FROM unnest(CAST((SELECT ?) AS text[])) wanted (pattern), LATERAL (%s) found (field)";

    private final JdbcClient jdbc;
    private final SingletonSupplier<List<Field>> fields;
    private final SingletonSupplier<String> sql = SingletonSupplier.of(this::sql);

    SearchFields(RecordTypes types, JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.fields = SingletonSupplier.of(
                () -> types.all().stream().flatMap(SearchFields::of).toList());
    }

    List<Field> all() {
        return fields.obtain();
    }

    /** The fields in which any record matches one of these {@code LIKE} patterns, regardless of read permissions. */
    Set<Field> containing(List<String> patterns) {
        return jdbc.sql(sql.obtain())
                .param(patterns.toArray(String[]::new))
                .query((row, n) -> all().get(row.getInt(1)))
                .set();
    }

    private String sql() {
        return CONTAINING.formatted(IntStream.range(0, all().size())
                .mapToObj(it -> CONTAINS.formatted(
                        it, all().get(it).table(), all().get(it).text()))
                .collect(Collectors.joining(" UNION ALL ")));
    }

    private static Stream<Field> of(RecordType<?> type) {
        return type.all(Searchable.class).stream()
                .flatMap(search -> search.texts().stream().map(text -> new Field(search, type.readRule(), text)));
    }
}
