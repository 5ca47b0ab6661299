package org.hito.integration.table;

import java.net.URL;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.KnownDifferences;
import org.hito.audit.record.LiveColumn;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.LiveTables;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.UserAccessScope;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.PublicUrl;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Reads the rows of a live table (a data feed for Excel and Power BI) that the current user may see, in key order. */
@Component
public class LiveTableReader {

    /** Every table ends with these two columns. */
    static final String URL = "url";

    static final String WARNING = "integrityWarning";

    private static final int BATCH_SIZE = 1_000;

    /** Every key is a UUID. A text key can continue with further parts. */
    private static final Pattern KEY = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}(-[\\w-]+)?");

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final People people;
    private final CommunityCalendar calendar;
    private final KnownDifferences differences;
    private final PublicUrl publicUrl;
    private final MessageSource texts;
    private final TransactionTemplate transaction;

    LiveTableReader(
            JdbcClient jdbc,
            InitiativeAccess access,
            People people,
            CommunityCalendar calendar,
            KnownDifferences differences,
            PublicUrl publicUrl,
            MessageSource texts,
            TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.access = access;
        this.people = people;
        this.calendar = calendar;
        this.differences = differences;
        this.publicUrl = publicUrl;
        this.texts = texts;
        this.transaction = transaction;
    }

    /** A part of a file. Neither a database connection nor earlier rows are kept between two calls. */
    public PageOf<Map<String, @Nullable Object>> batch(
            LiveTables.Declared declared, @Nullable UUID initiative, @Nullable String after) {
        if (after != null) {
            RequestCache.clear();
        }
        return page(declared, initiative, after, BATCH_SIZE);
    }

    /** Each row has all columns, in their order. */
    public PageOf<Map<String, @Nullable Object>> page(
            LiveTables.Declared declared, @Nullable UUID initiative, @Nullable String after, int limit) {
        LiveTable table = declared.table();
        List<LiveColumn> columns = table.columns();
        Cursor cursor = Cursor.parse(after, 1);
        UserAccessScope scope = scope();
        String sql = "SELECT %s, %s FROM %s WHERE (%s) AND %s AND (%s) AND (%s) AND %s ORDER BY %s LIMIT %s"
                .formatted(
                        selectList(columns),
                        table.path(),
                        table.from(),
                        table.condition(),
                        table.hasInitiativeColumn() ? Exclusion.reported(table.initiativeColumn()) : "true",
                        scope.condition(table.visibility(), declared.rule(), table.initiativeColumn()),
                        initiative == null ? "true" : table.initiativeFilter(),
                        cursor == null ? "true" : table.key() + " > " + scope.parameter(key(table, cursor)),
                        table.key(),
                        limit + 1);
        var query = statement(sql, scope, initiative).query((row, n) -> selected(row, columns));
        List<Map<String, @Nullable Object>> rows = cursor == null ? query.list() : inIndexOrder(query);
        PageOf<Map<String, @Nullable Object>> page = PageOf.cut(rows, limit, it -> Cursor.of(RowBatch.id(it)));
        new RowBatch(page.items(), texts).compute(columns);
        addLinksAndWarnings(page.items());
        return page;
    }

    /**
     * The rows of one initiative, for a calculation that needs all of them.
     *
     * @return empty if the read rule hides any of the rows from the current user
     */
    public Optional<List<CitedRow>> allOrNone(LiveTables.Declared declared, UUID initiative, int limit) {
        record ScopeOfRequest() {}
        LiveTable table = declared.table();
        List<LiveColumn> columns = table.columns();
        UserAccessScope scope = RequestCache.read(new ScopeOfRequest(), this::scope);
        String sql =
                "SELECT %s, %s AS row_page, concat(%s) AS row_files, (%s) AS row_visible FROM %s WHERE (%s) AND (%s) LIMIT %s"
                        .formatted(
                                selectList(columns),
                                table.path(),
                                table.filesColumn(),
                                scope.condition(table.visibility(), declared.rule(), table.initiativeColumn()),
                                table.from(),
                                table.condition(),
                                table.initiativeFilter(),
                                limit);
        List<CitedRow> rows = new ArrayList<>();
        boolean allVisible = statement(sql, scope, initiative).query(result -> {
            while (result.next()) {
                if (!result.getBoolean("row_visible")) {
                    return false;
                }
                rows.add(new CitedRow(
                        selected(result, columns), result.getString("row_page"), result.getString("row_files")));
            }
            return true;
        });
        if (!allVisible) {
            return Optional.empty();
        }
        List<Map<String, @Nullable Object>> values =
                rows.stream().map(CitedRow::values).toList();
        new RowBatch(values, texts).compute(columns);
        addLinksAndWarnings(values);
        return Optional.of(rows);
    }

    private UserAccessScope scope() {
        return new UserAccessScope(jdbc, access, people.current().has(Role.AUDITOR));
    }

    private JdbcClient.StatementSpec statement(String sql, UserAccessScope scope, @Nullable UUID initiative) {
        return scope.applyTo(access.bind(jdbc.sql(sql)))
                .param("initiative", initiative)
                .param("today", calendar.today())
                .param("zone", calendar.zone().getId());
    }

    /**
     * PostgreSQL underestimates how many rows pass a read rule, and would sort the whole rest of the table for each batch. Disabling sorts
     * inflates the cost of unavoidable ones, which must not trigger JIT compilation.
     */
    private <T> List<T> inIndexOrder(JdbcClient.MappedQuerySpec<T> query) {
        return Objects.requireNonNull(transaction.execute(status -> {
            jdbc.sql("SELECT set_config('enable_sort', 'off', true), set_config('jit', 'off', true)")
                    .query()
                    .singleRow();
            return query.list();
        }));
    }

    private static Object key(LiveTable table, Cursor cursor) {
        if (!KEY.matcher(cursor.part(0)).matches()) {
            throw new BadInput("problem.bad-cursor");
        }
        return table.hasTextKey() ? cursor.part(0) : cursor.id(0);
    }

    private static String selectList(List<LiveColumn> columns) {
        return columns.stream()
                .map(it -> Objects.requireNonNullElse(it.sql(), "NULL"))
                .collect(Collectors.joining(", "));
    }

    private static Map<String, @Nullable Object> selected(ResultSet row, List<LiveColumn> columns) throws SQLException {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        int index = 1;
        for (LiveColumn column : columns) {
            values.put(column.name(), value(row, index++, column.type()));
        }
        values.put(URL, row.getString(index));
        return values;
    }

    private static @Nullable Object value(ResultSet row, int index, Type type) throws SQLException {
        if (row.getObject(index) == null) {
            return null;
        }
        return switch (type) {
            case TEXT -> row.getString(index);
            case INTEGER -> row.getInt(index);
            case DECIMAL -> row.getBigDecimal(index);
            case BOOLEAN -> row.getBoolean(index);
            case DATE -> row.getObject(index, LocalDate.class);
            case DATETIME -> row.getTimestamp(index).toInstant();
        };
    }

    /** A row gets a warning if it, or the record on whose page it is shown, is known to differ from the audit log. */
    private void addLinksAndWarnings(List<Map<String, @Nullable Object>> rows) {
        Set<String> changed = differences.current().stream()
                .flatMap(it -> Stream.concat(
                        Stream.ofNullable(it.path()), it.subject().stream().map(UUID::toString)))
                .collect(Collectors.toSet());
        String site = publicUrl.forResponse("");
        for (Map<String, @Nullable Object> row : rows) {
            String path = String.valueOf(row.get(URL));
            row.put(URL, site + path);
            row.put(
                    WARNING,
                    changed.contains(path) || changed.contains(RowBatch.id(row)) ? differences.warning() : null);
        }
    }
}
