package org.hito.audit.record;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison.Row;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.Comparison.Share;
import org.hito.platform.AsOfTime;
import org.hito.platform.database.IdConditions;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads table rows for the tamper check that compares them with the audit log, using a query whose columns are named like
 * the fields of the audit entries. The column {@code initiative}, or {@code body} if that is null, gives the audit stream;
 * without either it is the system stream. A column whose name ends in {@code :json} is parsed as JSON, and invalid JSON does
 * not stop the comparison.
 */
@Component
public class AuditedRows {

    private static final String INITIATIVE = "initiative";
    private static final String BODY = "body";
    /** An optional column with the path of a row that lacks the usual page. */
    private static final String SHOWN_ON = "shown_on";

    private static final String JSON = ":json";

    private final JdbcClient jdbc;
    private final JsonMapper json;

    /** Cached by query, because the comparisons are created anew for each check. */
    private final Map<String, Map<String, String>> columnTypes = new ConcurrentHashMap<>();

    AuditedRows(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json.rebuild()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
    }

    /**
     * @param page the path of the page that shows such a record: {@code /rounds/{id}}
     * @param thing the column with the id in that path
     */
    public Rows of(String page, String thing, String query) {
        return of(page, thing, query, values -> {});
    }

    /** @param derive adds values that SQL cannot compute to those of the row */
    public QueriedRows of(String page, String thing, String query, Consumer<Map<String, @Nullable Object>> derive) {
        return new Queried(page, thing, query, derive);
    }

    /**
     * For records that their page does not show, but whose differences it reports. As of a past date, the page uses the last
     * check of that day instead of waiting for a new one.
     */
    public Rows unshown(String page, String thing, String query, Consumer<Map<String, @Nullable Object>> derive) {
        return new Queried(page, thing, query, derive) {
            @Override
            public boolean areOn(String path) {
                return AsOfTime.read() == null && super.areOn(path);
            }
        };
    }

    /** Converts a list of timestamps from the database's JSON format to that of audit entries. */
    public static Consumer<Map<String, @Nullable Object>> moments(String field) {
        return values -> {
            if (values.get(field) instanceof List<?> moments) {
                values.put(
                        field,
                        moments.stream()
                                .map(it -> toEntryFormat(String.valueOf(it)))
                                .toList());
            }
        };
    }

    /** The same for a single timestamp in JSON. */
    public static Consumer<Map<String, @Nullable Object>> moment(String field) {
        return values -> {
            if (values.get(field) instanceof String written) {
                values.put(field, toEntryFormat(written));
            }
        };
    }

    private static String toEntryFormat(String written) {
        try {
            return OffsetDateTime.parse(written).toInstant().toString();
        } catch (DateTimeParseException spoiled) {
            return written;
        }
    }

    /** Rows that come from one query, and can be selected by its columns. */
    public interface QueriedRows extends Rows {

        /** The rows that have one of these texts in a column. */
        List<Row> having(String column, Set<String> texts);
    }

    private class Queried implements QueriedRows {

        private final PagePath page;
        private final String thing;
        private final String field;
        private final String query;
        private final Consumer<Map<String, @Nullable Object>> derive;

        Queried(String page, String thing, String query, Consumer<Map<String, @Nullable Object>> derive) {
            this.page = new PagePath(page);
            this.thing = thing;
            this.field = thing.replace("\"", "");
            this.query = "SELECT * FROM (" + query + ") it";
            this.derive = derive;
        }

        @Override
        public List<Row> all() {
            return read(jdbc.sql(query));
        }

        @Override
        public boolean areOn(String path) {
            return page.thing(path).isPresent();
        }

        @Override
        public List<Row> on(String path) {
            return page.thing(path)
                    .map(it ->
                            read(jdbc.sql(query + " WHERE it." + thing + " = ?").param(it)))
                    .orElse(List.of());
        }

        @Override
        public List<Row> of(Set<AuditStream> histories) {
            UUID[] initiatives =
                    histories.stream().flatMap(it -> it.initiative().stream()).toArray(UUID[]::new);
            List<Row> rows = new ArrayList<>();
            if (initiatives.length > 0 && hasInitiatives()) {
                IdConditions.Operand operand = IdConditions.anyOf(initiatives);
                rows.addAll(read(jdbc.sql(query + " WHERE CAST(it.initiative AS uuid) = " + operand.sql())
                        .param(operand.value())));
            }
            if (initiatives.length < histories.size()) {
                withoutInitiative().stream()
                        .filter(it -> histories.contains(it.stream()))
                        .forEach(rows::add);
            }
            return rows;
        }

        private List<Row> withoutInitiative() {
            return hasInitiatives() ? read(jdbc.sql(query + " WHERE it.initiative IS NULL")) : all();
        }

        @Override
        public List<Row> having(String column, Set<String> texts) {
            return read(jdbc.sql(query + " WHERE it." + column + " = ANY (?)").param(texts.toArray(String[]::new)));
        }

        /** The ids are inlined, because a generic plan would expect only a few rows between them. */
        @Override
        public List<Row> of(Share share) {
            if (!share.initiatives()) {
                return withoutInitiative();
            }
            String between = " WHERE CAST(it.initiative AS uuid) >= '%s' AND CAST(it.initiative AS uuid) < '%s'";
            return hasInitiatives()
                    ? read(jdbc.sql(query + between.formatted(share.from(), share.until())))
                    : List.of();
        }

        @Override
        public Optional<List<Row>> withIds(List<String> columns, Set<String> ids) {
            List<String> conditions = columns.stream()
                    .filter(it -> "uuid".equals(columnTypes().get(it)))
                    .map("it.\"%s\" = ANY (?)"::formatted)
                    .toList();
            if (conditions.isEmpty()) {
                return Optional.empty();
            }
            UUID[] values = ids.stream().map(UUID::fromString).toArray(UUID[]::new);
            return Optional.of(
                    ids.isEmpty()
                            ? List.of()
                            : read(jdbc.sql(query + " WHERE " + String.join(" OR ", conditions))
                                    .params(Collections.nCopies(conditions.size(), values))));
        }

        private boolean hasInitiatives() {
            return columnTypes().containsKey(INITIATIVE);
        }

        private Map<String, String> columnTypes() {
            Map<String, String> known = columnTypes.get(query);
            if (known == null) {
                known = readColumnTypes();
                columnTypes.put(query, known);
            }
            return known;
        }

        private Map<String, String> readColumnTypes() {
            return jdbc.sql(query + " LIMIT 0").query((ResultSet none) -> {
                ResultSetMetaData columns = none.getMetaData();
                Map<String, String> types = new HashMap<>();
                for (int i = 1; i <= columns.getColumnCount(); i++) {
                    types.put(columns.getColumnLabel(i), columns.getColumnTypeName(i));
                }
                return types;
            });
        }

        @Override
        public @Nullable String page(AuditStream history, Map<String, String> named) {
            return pageOf(named.get(field));
        }

        /** A forged row or entry may lack the id. */
        private @Nullable String pageOf(@Nullable Object id) {
            return id == null || id.equals("null") ? null : page.of(id);
        }

        private List<Row> read(JdbcClient.StatementSpec statement) {
            return statement
                    .query((row, n) -> {
                        Map<String, @Nullable Object> values = values(row);
                        derive.accept(values);
                        return new Row(
                                stream(values),
                                values,
                                values.get(SHOWN_ON) instanceof String other ? other : pageOf(values.get(field)));
                    })
                    .list();
        }
    }

    private static AuditStream stream(Map<String, @Nullable Object> values) {
        if (values.get(INITIATIVE) instanceof String initiative) {
            return AuditStream.initiative(UUID.fromString(initiative));
        }
        return values.get(BODY) instanceof String body ? AuditStream.body(UUID.fromString(body)) : AuditStream.SYSTEM;
    }

    private Map<String, @Nullable Object> values(ResultSet row) throws SQLException {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        ResultSetMetaData columns = row.getMetaData();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            String name = columns.getColumnLabel(i);
            if (name.endsWith(JSON)) {
                values.put(name.substring(0, name.length() - JSON.length()), parsed(row.getString(i)));
            } else {
                values.put(name, value(row.getObject(i)));
            }
        }
        return values;
    }

    /** Formats timestamps as audit entries do. */
    private static @Nullable Object value(@Nullable Object value) {
        if (value instanceof Timestamp moment) {
            return moment.toInstant().toString();
        }
        return value instanceof Number || value instanceof Boolean || value == null ? value : value.toString();
    }

    private @Nullable Object parsed(@Nullable String text) {
        try {
            return text == null ? null : json.readValue(text, Object.class);
        } catch (JacksonException spoiled) {
            return text;
        }
    }
}
