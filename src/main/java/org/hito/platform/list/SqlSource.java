package org.hito.platform.list;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * Supplies the rows of a list of any size from an SQL query. The database sorts, filters and pages them by key. Give the
 * default order an index that ends in the id.
 *
 * <p>The query must return a unique UUID named {@code id}, and have no {@code ORDER BY} or {@code LIMIT}. Its parameters are
 * named.
 */
public final class SqlSource<T> extends ListSource<T> {

    /** Counting and summing stop here unless the user asks for more, so the first page does not slow down as the list grows. */
    public static final int COUNT_LIMIT = 1_000;

    private final JdbcClient jdbc;
    private final String select;
    private final RowMapper<T> mapper;
    private final List<UnaryOperator<StatementSpec>> bindings = new ArrayList<>();
    private List<SortKey> order = List.of();
    private boolean descending;
    private String counted;
    private String selected = "r.*";
    private boolean alwaysExact;
    private @Nullable LongSupplier knownCount;

    private SqlSource(JdbcClient jdbc, String select, RowMapper<T> mapper) {
        this.jdbc = jdbc;
        this.select = select;
        this.counted = select;
        this.mapper = mapper;
    }

    /** @param select for example {@code SELECT * FROM operation_letter WHERE initiative = :initiative} */
    public static <T> SqlSource<T> of(JdbcClient jdbc, String select, RowMapper<T> mapper) {
        return new SqlSource<>(jdbc, select, mapper);
    }

    /**
     * Reads only the ids of a page, whose rows {@link #with} then loads. For a query that has no index for its order: the database
     * leaves out the columns and outer joins that the order does not need.
     */
    public static SqlSource<UUID> ofIds(JdbcClient jdbc, String select) {
        SqlSource<UUID> source = of(jdbc, select, (row, number) -> row.getObject("id", UUID.class));
        source.selected = "r.id";
        return source;
    }

    public SqlSource<T> param(String name, @Nullable Object value) {
        return bind(it -> it.param(name, value));
    }

    /** Sets several parameters, such as those of a read rule. */
    public SqlSource<T> bind(UnaryOperator<StatementSpec> binding) {
        bindings.add(binding);
        return this;
    }

    /** The default order. The id is added as the last key. */
    public SqlSource<T> ascending(SortKey... keys) {
        order = List.of(keys);
        descending = false;
        return this;
    }

    /** The default order. The id is added as the last key. */
    public SqlSource<T> descending(SortKey... keys) {
        order = List.of(keys);
        descending = true;
        return this;
    }

    /** A query for the same rows without costly joins. It counts them when nothing is filtered or summed. */
    public SqlSource<T> countedBy(String cheaperSelect) {
        counted = cheaperSelect;
        return this;
    }

    /** The same for a page that already computes the number of rows, such as with its own totals. */
    public SqlSource<T> countedBy(LongSupplier count) {
        knownCount = count;
        return this;
    }

    /** Counts and sums without a limit. For a query that has no index for its order, and so reads all rows anyway. */
    public SqlSource<T> alwaysExact() {
        alwaysExact = true;
        return this;
    }

    /** Converts the rows of each page together, for example to load their names in one query. It must keep their order. */
    public <R> ConvertedSource<T, R> with(Function<List<T>, List<R>> conversion) {
        return new ConvertedSource<>(this, conversion);
    }

    /** A page in the default order, for the API. */
    public PageOf<T> page(@Nullable String after, int limit) {
        return page(new ListQuery<>(List.of(), null, List.of(), "", String::valueOf), after, limit);
    }

    @Override
    boolean canSort(Column<?> column) {
        return column.sql != null;
    }

    @Override
    <C> ListQuery.@Nullable Sort<C> defaultSort(List<Column<C>> columns) {
        return columns.stream()
                .filter(this::leadsDefaultOrder)
                .findFirst()
                .map(it -> new ListQuery.Sort<>(it, descending))
                .orElse(null);
    }

    private boolean leadsDefaultOrder(Column<?> column) {
        return !order.isEmpty() && order.get(0).sql.equals(column.sql);
    }

    @Override
    int pageSize() {
        return PageLimit.DEFAULT;
    }

    private record Keyed<T>(T row, Cursor key) {}

    @Override
    PageOf<T> page(ListQuery<T> query, @Nullable String after, int limit) {
        return read(query, after, limit);
    }

    /** Uses only the SQL of the columns, so they may be declared for converted rows. */
    <C> PageOf<T> read(ListQuery<C> query, @Nullable String after, int limit) {
        ListQuery.Sort<C> sort = query.sort();
        boolean down = sort == null ? descending : sort.descending();
        List<SortKey> keys = keys(sort);
        Map<String, Object> parameters = new HashMap<>();
        String where = where(query, parameters);
        Cursor cursor = Cursor.parse(after, keys.size());
        if (cursor != null) {
            for (int i = 0; i < keys.size(); i++) {
                parameters.put("listKey" + i, keys.get(i).parse(cursor, i));
            }
            where += " AND (%s) %s (%s)"
                    .formatted(join(keys, i -> keys.get(i).sql), down ? "<" : ">", join(keys, i -> ":listKey" + i));
        }
        String sql = "SELECT %s, %s FROM (%s) r WHERE %s ORDER BY %s LIMIT %d"
                .formatted(
                        selected,
                        join(keys, i -> keys.get(i).sql + " AS list_key_" + i),
                        select,
                        where,
                        orderBy(keys, down),
                        limit + 1);
        List<Keyed<T>> rows = statement(sql, parameters)
                .query((row, number) -> new Keyed<>(Objects.requireNonNull(mapper.mapRow(row, number)), key(row, keys)))
                .list();
        return PageOf.cut(rows, limit, Keyed::key).map(Keyed::row);
    }

    /** The chosen column, then the default order, then the id. One direction for all keys allows a row comparison. */
    private List<SortKey> keys(ListQuery.@Nullable Sort<?> sort) {
        List<SortKey> keys = new ArrayList<>();
        if (sort != null && !leadsDefaultOrder(sort.column())) {
            keys.addAll(SortKey.of(sort.column(), sort.descending()));
        }
        keys.addAll(order);
        keys.add(SortKey.id("r.id"));
        return keys;
    }

    private static Cursor key(ResultSet row, List<SortKey> keys) throws SQLException {
        Object[] parts = new Object[keys.size()];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = keys.get(i).read(row, "list_key_" + i);
        }
        return Cursor.of(parts);
    }

    @Override
    ListSummary summary(ListQuery<T> query, boolean exact) {
        return summarize(query, exact);
    }

    /** One statement, with a row for each combination of currencies. */
    <C> ListSummary summarize(ListQuery<C> query, boolean askedExact) {
        boolean exact = askedExact || alwaysExact;
        List<Column<C>> summed = query.totalled();
        if (knownCount != null && !query.narrows() && summed.isEmpty()) {
            return new ListSummary(knownCount.getAsLong(), true, Map.of());
        }
        Map<String, Object> parameters = new HashMap<>();
        StringBuilder values = new StringBuilder("1 AS one");
        StringBuilder sums = new StringBuilder("count(*) AS matches");
        StringBuilder groups = new StringBuilder("one");
        for (int i = 0; i < summed.size(); i++) {
            Column<C> column = summed.get(i);
            values.append(", CASE WHEN %s THEN %s END AS value_%d, (%s)::text AS currency_%d"
                    .formatted(column.totalledRowsSql, column.requiredSql(), i, column.currencySql, i));
            sums.append(", sum(value_%d) AS total_%d, currency_%d".formatted(i, i, i));
            groups.append(", currency_").append(i);
        }
        // The order makes the database use the list's index, and not scan the rows of other lists.
        String limit = exact ? "" : "ORDER BY %s LIMIT %d".formatted(orderBy(keys(null), descending), COUNT_LIMIT + 1);
        String sql = "SELECT %s FROM (SELECT %s FROM (%s) r WHERE %s %s) matching GROUP BY %s"
                .formatted(
                        sums,
                        values,
                        query.narrows() || !summed.isEmpty() ? select : counted,
                        where(query, parameters),
                        limit,
                        groups);
        Map<String, Map<String, BigDecimal>> totals = new HashMap<>();
        List<Long> counts = statement(sql, parameters)
                .query((row, number) -> {
                    for (int i = 0; i < summed.size(); i++) {
                        String currency = Objects.toString(row.getString("currency_" + i), "");
                        ListSummary.add(totals, summed.get(i), currency, row.getBigDecimal("total_" + i));
                    }
                    return row.getLong("matches");
                })
                .list();
        long count = counts.stream().mapToLong(Long::longValue).sum();
        return exact || count <= COUNT_LIMIT
                ? new ListSummary(count, true, totals)
                : new ListSummary(COUNT_LIMIT, false, Map.of());
    }

    private static String where(ListQuery<?> query, Map<String, Object> parameters) {
        StringBuilder where = new StringBuilder("true");
        for (ListQuery.Condition<?> condition : query.conditions()) {
            String name = "listFilter" + parameters.size();
            String operator = switch (condition.comparison()) {
                case EQUAL -> "=";
                case AT_LEAST -> ">=";
                case LESS -> "<";
            };
            where.append(" AND (%s) %s :%s".formatted(condition.column().requiredSql(), operator, name));
            parameters.put(name, parameter(condition.value()));
        }
        if (!query.search().isEmpty()) {
            String columns = query.searched().stream().map(Column::requiredSql).collect(Collectors.joining(", "));
            where.append(" AND %s LIKE ALL (:listWords)"
                    .formatted(SearchPatterns.plainSql("concat_ws(' ', " + columns + ")")));
            parameters.put("listWords", SearchPatterns.all(query.search()));
        }
        return where.toString();
    }

    private static Object parameter(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        return value instanceof Instant time ? time.atOffset(ZoneOffset.UTC) : value;
    }

    private StatementSpec statement(String sql, Map<String, Object> parameters) {
        StatementSpec statement = jdbc.sql(sql).params(parameters);
        for (UnaryOperator<StatementSpec> binding : bindings) {
            statement = binding.apply(statement);
        }
        return statement;
    }

    private static String orderBy(List<SortKey> keys, boolean down) {
        return join(keys, i -> keys.get(i).sql + (down ? " DESC" : ""));
    }

    private static String join(List<SortKey> keys, IntFunction<String> part) {
        return IntStream.range(0, keys.size()).mapToObj(part).collect(Collectors.joining(", "));
    }
}
