package org.hito.audit.record;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.Declared;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Lists, for tests, the database columns that record types declare as audited fields. {@link SimpleRecordTest} tests
 * their comparison.
 */
public final class AuditedColumns {

    private static final Pattern COLUMN = Pattern.compile("^(?:to_jsonb\\()?(\\w+)(?:\\)::text)? AS ");

    private AuditedColumns() {}

    /** Each as {@code table.column}. */
    public static List<String> all() {
        return Declared.implementationsOf(RecordDeclaration.class)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> it.getType() == RecordType.class && Modifier.isStatic(it.getModifiers()))
                .flatMap(it -> of((RecordType<?>) ReflectionTestUtils.getField(it.getDeclaringClass(), it.getName())))
                .toList();
    }

    private static Stream<String> of(RecordType<?> type) {
        return type.fields().fields().stream()
                .flatMap(it -> Stream.ofNullable(it.select()))
                .flatMap(it -> COLUMN.matcher(it).results())
                .map(it -> type.table() + "." + it.group(1));
    }
}
