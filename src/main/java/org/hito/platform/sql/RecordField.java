package org.hito.platform.sql;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ReflectionUtils;

/** Reflective access to one component of a Java record, and the name of its database column as {@link Rows} maps it. */
public final class RecordField {

    private final RecordComponent component;
    private final Method accessor;

    private RecordField(RecordComponent component) {
        this.component = component;
        this.accessor = component.getAccessor();
        ReflectionUtils.makeAccessible(accessor);
    }

    public static List<RecordField> of(Class<? extends Record> type) {
        return Stream.of(type.getRecordComponents()).map(RecordField::new).toList();
    }

    public String name() {
        return component.getName();
    }

    public String column() {
        return JdbcUtils.convertPropertyNameToUnderscoreName(name());
    }

    public Class<?> type() {
        return component.getType();
    }

    public boolean isNullable() {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    public <A extends Annotation> Optional<A> annotation(Class<A> kind) {
        return Optional.ofNullable(component.getAnnotation(kind));
    }

    public @Nullable Object value(Object record) {
        return ReflectionUtils.invokeMethod(accessor, record);
    }
}
