package org.hito.platform.list;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import org.hito.platform.sql.Cursor;

/** An SQL expression that is never null, by which a {@link SqlSource} orders and pages its rows. */
public final class SortKey {

    /** Texts are compared by their beginning, which keeps a cursor short enough for a URL. */
    private static final int TEXT_LENGTH = 60;

    private enum Type {
        TEXT,
        NUMBER,
        DATE,
        TIME,
        ID
    }

    final String sql;
    private final Type type;

    private SortKey(String sql, Type type) {
        this.sql = sql;
        this.type = type;
    }

    public static SortKey date(String sql) {
        return new SortKey(sql, Type.DATE);
    }

    public static SortKey time(String sql) {
        return new SortKey(sql, Type.TIME);
    }

    public static SortKey number(String sql) {
        return new SortKey(sql, Type.NUMBER);
    }

    /** Alphabetical; case only breaks ties. Character 31 separates the parts of a cursor. */
    public static SortKey text(String sql) {
        return new SortKey(
                "(replace(left(%s, %d), chr(31), ' ') COLLATE \"es-x-icu\")".formatted(sql, TEXT_LENGTH), Type.TEXT);
    }

    /** A short text that is stored for sorting. It is compared as it is, so its index applies. */
    public static SortKey normalised(String sql) {
        return new SortKey(sql, Type.TEXT);
    }

    static SortKey id(String sql) {
        return new SortKey(sql, Type.ID);
    }

    /** The keys of a column that may be null. The first one puts absent values last. */
    static List<SortKey> of(Column<?> column, boolean descending) {
        String sql = "(" + column.requiredSql() + ")";
        SortKey value = switch (column.type) {
            case TEXT -> text("coalesce(" + sql + "::text, '')");
            case NUMBER, MONEY -> number("coalesce(" + sql + ", 0)::numeric");
            case DATE -> date("coalesce(" + sql + ", DATE '2000-01-01')");
            case TIME -> time("coalesce(" + sql + ", to_timestamp(0))");
            case FLAG -> number("coalesce(" + sql + "::int, 0)");
            case LABEL, STATUS ->
                number("coalesce(array_position(%s, %s::text), 0)".formatted(array(column.constants), sql));
        };
        return List.of(number("(" + sql + (descending ? " IS NOT NULL" : " IS NULL") + ")::int"), value);
    }

    private static String array(List<Enum<?>> constants) {
        return constants.stream().map(Enum::name).collect(Collectors.joining("', '", "ARRAY['", "']"));
    }

    /** The key of a row, as a part of a cursor. */
    Object read(ResultSet row, String label) throws SQLException {
        return switch (type) {
            case DATE -> row.getObject(label, LocalDate.class);
            case TIME -> row.getObject(label, OffsetDateTime.class).toInstant();
            case TEXT, NUMBER, ID -> row.getString(label);
        };
    }

    /** A part of a cursor, as a statement parameter. */
    Object parse(Cursor cursor, int index) {
        return switch (type) {
            case TEXT -> cursor.part(index);
            case NUMBER -> cursor.decimal(index);
            case DATE -> cursor.day(index);
            case TIME -> cursor.instant(index).atOffset(ZoneOffset.UTC);
            case ID -> cursor.id(index);
        };
    }
}
