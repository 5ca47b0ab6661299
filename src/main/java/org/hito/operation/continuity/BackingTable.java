package org.hito.operation.continuity;

import java.sql.Timestamp;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** SQL access to backings: the policies, plans and governments that support initiatives. */
@Component
class BackingTable {

    private static final Rows<Backing> ROW = Rows.of(Backing.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;

    BackingTable(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    List<Backing> of(Collection<UUID> initiatives) {
        return jdbc.sql("SELECT * FROM operation_backing WHERE initiative = ANY (?) ORDER BY ends, name, id")
                .param(initiatives.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    /**
     * The latest phase I hypothesis form of each initiative, which names its policies. Loaded in one query for the start
     * page.
     */
    Map<UUID, JsonNode> hypotheses(Collection<UUID> initiatives) {
        return jdbc
                .sql("""
                        SELECT DISTINCT ON (initiative) initiative, data FROM inbox_entry_view
                        WHERE form = 'formulate-hypothesis' AND initiative = ANY (?) ORDER BY initiative, at DESC, id
                        """)
                .param(initiatives.toArray(UUID[]::new))
                .query((row, n) ->
                        Map.entry(row.getObject("initiative", UUID.class), json.readTree(row.getString("data"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The names of the backings that have a row. */
    Map<UUID, String> names(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, name FROM operation_backing WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject("id", UUID.class), row.getString("name")))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    void store(Backing it, UUID reportedBy) {
        jdbc.sql("""
                        INSERT INTO operation_backing (id, initiative, kind, name, ends, prepared, prepared_at, told_by)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET prepared = EXCLUDED.prepared, prepared_at = EXCLUDED.prepared_at, told_by = EXCLUDED.told_by
                        """)
                .param(it.id())
                .param(it.initiative())
                .param(it.kind().name())
                .param(it.name())
                .param(it.ends())
                .param(it.prepared())
                .param(it.preparedAt() == null ? null : Timestamp.from(it.preparedAt()))
                .param(reportedBy)
                .update();
    }
}
