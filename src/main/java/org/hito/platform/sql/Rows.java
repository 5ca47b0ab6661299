package org.hito.platform.sql;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.support.JdbcUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * Maps rows to records by column name: {@code spentOn} from {@code spent_on}. A list is read from an array or from JSON. A
 * nested record is read from JSON or from prefixed columns ({@code settled} from {@code settled_by} and {@code settled_at}),
 * and is null if all of them are. Spring's own mapper supports none of this, and makes a failing driver call for every
 * timestamp.
 */
public final class Rows<T extends Record> implements RowMapper<T> {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Mappers are cached, because reflecting on a record takes longer than reading its rows. */
    private static final Map<Class<?>, Rows<?>> KNOWN = new ConcurrentHashMap<>();

    /**
     * @param own the mapper for a nested record with its own columns; null for other types
     * @param empty whether it may be null
     * @param simple whether the driver reads it without conversion
     */
    private record Part(
            String column, JavaType type, @Nullable Rows<?> own, boolean empty, boolean simple) {}

    private final Constructor<T> constructor;
    private final Part[] parts;

    private Rows(Class<T> type, String prefix) {
        constructor = BeanUtils.getResolvableConstructor(type);
        parts = Arrays.stream(type.getRecordComponents())
                .map(it -> part(it, prefix))
                .toArray(Part[]::new);
    }

    @SuppressWarnings("unchecked")
    public static <T extends Record> Rows<T> of(Class<T> type) {
        return (Rows<T>) KNOWN.computeIfAbsent(type, it -> new Rows<>(type, ""));
    }

    /** The value for a JSON column in which null stands for an empty list. */
    public static @Nullable String jsonOrNull(List<?> values) {
        return values.isEmpty() ? null : JSON.writeValueAsString(values);
    }

    private static Part part(RecordComponent it, String prefix) {
        String column = prefix + JdbcUtils.convertPropertyNameToUnderscoreName(it.getName());
        return new Part(
                column,
                JSON.constructType(it.getGenericType()),
                it.getType().isRecord() ? new Rows<>(it.getType().asSubclass(Record.class), column + "_") : null,
                it.getAnnotatedType().isAnnotationPresent(Nullable.class),
                BeanUtils.isSimpleValueType(it.getType()));
    }

    @Override
    public T mapRow(ResultSet row, int n) throws SQLException {
        return BeanUtils.instantiateClass(constructor, values(row));
    }

    private @Nullable Object[] values(ResultSet row) throws SQLException {
        @Nullable Object[] values = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            Part part = parts[i];
            values[i] = part.own() != null && has(row, part.own().parts[0].column())
                    ? part.own().ifAny(row)
                    : value(row, row.findColumn(part.column()), part);
        }
        return values;
    }

    private @Nullable T ifAny(ResultSet row) throws SQLException {
        @Nullable Object[] values = values(row);
        return Arrays.stream(values).allMatch(Objects::isNull) ? null : BeanUtils.instantiateClass(constructor, values);
    }

    private static boolean has(ResultSet row, String column) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            if (columns.getColumnLabel(i).equals(column)) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable Object value(ResultSet row, int column, Part part) throws SQLException {
        JavaType type = part.type();
        if (type.hasRawClass(Instant.class)) {
            Timestamp at = row.getTimestamp(column);
            return at == null ? null : at.toInstant();
        }
        if (type.isEnumType()) {
            return constant(part, row.getString(column));
        }
        if (part.simple()) {
            return JdbcUtils.getResultSetValue(row, column, type.getRawClass());
        }
        Object value = row.getObject(column);
        if (value instanceof Array array) {
            return JSON.convertValue(array.getArray(), type);
        }
        return value == null ? JSON.convertValue(value, type) : json(value.toString(), type);
    }

    /** Invalid JSON is shown as an empty list or an empty record. */
    private static @Nullable Object json(String text, JavaType type) {
        try {
            return JSON.readValue(text, type);
        } catch (JacksonException spoiled) {
            return StoredEnum.fallback(text, JSON.readValue(type.isCollectionLikeType() ? "[]" : "{}", type));
        }
    }

    /** Finds an enum constant by its Java name, which may differ from its name in the API. */
    private static @Nullable Object constant(Part part, @Nullable String name) {
        if (name == null) {
            return null;
        }
        Object[] known = part.type().getRawClass().getEnumConstants();
        return Arrays.stream(known)
                .filter(it -> ((Enum<?>) it).name().equals(name))
                .findFirst()
                .orElseGet(() -> StoredEnum.fallback(name, part.empty() ? null : known[known.length - 1]));
    }
}
