package org.hito.audit.record;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.record.Aspect.Owner;
import org.hito.audit.record.Aspect.Title;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Looks up the title of a record of any type, and the initiative that it belongs to. It checks no permission. */
@Component
public class RecordLookup {

    private final SingletonSupplier<String> titles;
    private final RecordTypes types;
    private final JdbcClient jdbc;

    RecordLookup(RecordTypes types, JdbcClient jdbc) {
        this.titles = SingletonSupplier.of(
                () -> types.all(Title.class).stream().map(Title::query).collect(Collectors.joining("\nUNION ALL ")));
        this.types = types;
        this.jdbc = jdbc;
    }

    /** The titles of records of any type, in one query. Ids without a title are left out. */
    public Map<UUID, String> titles(Collection<UUID> ids) {
        Map<UUID, String> found = new HashMap<>();
        if (!ids.isEmpty()) {
            jdbc.sql("SELECT * FROM (" + titles.obtain() + ") titled (id, title) WHERE title <> ''")
                    .param("ids", ids.toArray(UUID[]::new))
                    .query(row -> {
                        found.put(row.getObject(1, UUID.class), row.getString(2));
                    });
        }
        return found;
    }

    /** Empty if the record does not exist or belongs to no initiative. */
    public Optional<UUID> initiative(RecordType<?> type, UUID id) {
        return type.first(Owner.class)
                .flatMap(it ->
                        jdbc.sql(it.query()).param("id", id).query(UUID.class).optional());
    }

    /** The own page of a record of any type that belongs to an initiative. It runs a query for each type. */
    public Optional<String> page(UUID id) {
        return types.all().stream()
                .filter(it -> it.ownPage().isPresent() && initiative(it, id).isPresent())
                .findFirst()
                .flatMap(RecordType::ownPage)
                .map(it -> it.replace("{id}", id.toString()));
    }

    /** Those of an initiative's pages whose listed record type has a record there. Its table needs the column {@code initiative}. */
    public Set<String> listsWithRecords(UUID initiative, List<String> paths) {
        String query = paths.stream()
                .flatMap(path -> types
                        .listedOn(path.replace(initiative.toString(), "{id}"))
                        .filter(it -> it.first(Aspect.Table.class).isPresent())
                        .map(it -> "SELECT %d WHERE EXISTS (SELECT 1 FROM %s WHERE initiative = :id)"
                                .formatted(paths.indexOf(path), it.table()))
                        .stream())
                .collect(Collectors.joining(" UNION ALL "));
        return query.isEmpty()
                ? Set.of()
                : jdbc.sql(query)
                        .param("id", initiative)
                        .query((row, n) -> paths.get(row.getInt(1)))
                        .set();
    }
}
