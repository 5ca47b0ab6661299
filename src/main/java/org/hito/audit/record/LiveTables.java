package org.hito.audit.record;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Comparison;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** The registry of the live tables (flat tables for Excel and Power BI) of all record types. */
@Component
public class LiveTables {

    /** @param rule of the record type that declares the table */
    public record Declared(LiveTable table, ReadRule rule) {}

    /** @param target the table that the column references, if every reader may know its names */
    record StoredColumn(String name, String type, @Nullable String target) {}

    private final JdbcClient jdbc;
    private final SingletonSupplier<Map<String, Declared>> byName;

    LiveTables(RecordTypes types, JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.byName = SingletonSupplier.of(() -> new TreeMap<>(types.all().stream()
                .flatMap(this::declaredBy)
                .collect(Collectors.toMap(it -> it.table().name(), it -> it))));
    }

    /** Sorted by name. */
    public List<LiveTable> all() {
        return byName.obtain().values().stream().map(Declared::table).toList();
    }

    public Declared get(String name) {
        Declared found = byName.obtain().get(name);
        if (found == null) {
            throw new NotFound(
                    "problem.live-table-not-found",
                    String.join(", ", byName.obtain().keySet()));
        }
        return found;
    }

    private Stream<Declared> declaredBy(RecordType<?> type) {
        return Stream.concat(
                        type.all(LiveTable.class).stream(),
                        type.all(LiveTable.OfAuditedFields.class).stream()
                                .map(it -> derive(it.name(), type).where(it.condition())))
                .map(it -> new Declared(it, type.readRule()));
    }

    private LiveTable derive(String name, RecordType<?> type) {
        String page = type.shownAt().replace("{id}", "{it." + type.pageColumn() + "}");
        LiveTable table = LiveTable.of(name, type.table() + " it", page);
        if (type.hasInitiative()) {
            table.initiative("it.initiative");
        } else {
            table.filteredBy("false").visibleIf(scope -> String.valueOf(type.readRule() == ReadRule.READERS));
        }
        for (StoredColumn column : storedColumns(type.table())) {
            type.fields().fieldOf(column.name()).ifPresent(field -> add(table, column, field));
        }
        return table;
    }

    private static void add(LiveTable table, StoredColumn column, String field) {
        String name = field.equals(Comparison.AUTHOR)
                ? "recordedBy"
                : JdbcUtils.convertUnderscoreNameToPropertyName(column.name());
        String sql = "it." + column.name();
        MessageSourceResolvable description =
                table.description(name, "entry.data." + field, "entry.technical." + field);
        if (column.type().equals("_text")) {
            table.files("concat(%s, %s)".formatted(table.filesColumn(), sql));
        }
        if (column.target() == null) {
            table.column(name, type(column), description, sql);
        } else {
            table.reference(name, description, sql, LiveTable.nameIn(column.target(), sql));
        }
    }

    private static Type type(StoredColumn column) {
        return switch (column.type()) {
            case "int2", "int4" -> Type.INTEGER;
            case "int8", "numeric", "float4", "float8" -> Type.DECIMAL;
            case "bool" -> Type.BOOLEAN;
            case "date" -> Type.DATE;
            case "timestamptz" -> Type.DATETIME;
            default -> Type.TEXT;
        };
    }

    private List<StoredColumn> storedColumns(String table) {
        return jdbc.sql("""
                        SELECT a.attname AS name, t.typname AS type,
                          (SELECT r.relname FROM pg_constraint c JOIN pg_class r ON r.oid = c.confrelid
                           WHERE c.conrelid = a.attrelid AND c.conkey = ARRAY[a.attnum]
                             AND r.relname IN ('person', 'organisation')) AS target
                        FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
                        WHERE a.attrelid = CAST(? AS regclass) ORDER BY a.attnum
                        """).param(table).query(Rows.of(StoredColumn.class)).list();
    }
}
