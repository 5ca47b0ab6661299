package org.hito.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.swagger.v3.oas.annotations.media.Schema;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.ResolvableType;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Checks that no two OpenAPI schemas share a name. Schemas are named after their class, so one would silently replace the
 * other.
 */
@HitoTest
class SchemaNamesTest {

    @Autowired
    RequestMappingHandlerMapping requestMappingHandlerMapping;

    private final Set<Class<?>> seen = new HashSet<>();

    /** By schema name: the content of each distinct shape, and a class that has it. */
    private final Map<String, Map<String, String>> named = new TreeMap<>();

    @Test
    void apiSchemaNamesAreUnique() {
        requestMappingHandlerMapping.getHandlerMethods().forEach((mapping, handler) -> {
            if (mapping.getPatternValues().stream().anyMatch(it -> it.startsWith("/api/"))) {
                follow(ResolvableType.forMethodReturnType(handler.getMethod()));
                for (int i = 0; i < handler.getMethod().getParameterCount(); i++) {
                    follow(ResolvableType.forMethodParameter(handler.getMethod(), i));
                }
            }
        });

        // The schema of errors is written by hand, and would replace a record of that name.
        assertThat(named).hasSizeGreaterThan(100).doesNotContainKey("Problem");
        named.values().removeIf(it -> it.size() == 1);
        assertThat(named).isEmpty();
    }

    private static String shape(Class<?> of) {
        return Stream.of(of.getRecordComponents())
                .map(it -> it.getName() + " " + it.getGenericType().getTypeName())
                .collect(Collectors.joining(", "));
    }

    private void follow(ResolvableType type) {
        Class<?> raw = type.toClass();
        if (type.isArray()) {
            follow(type.getComponentType());
        }
        for (ResolvableType of : type.getGenerics()) {
            follow(of);
        }
        if (raw.isRecord() && seen.add(raw)) {
            Schema schema = raw.getAnnotation(Schema.class);
            String name = schema == null || schema.name().isEmpty() ? raw.getSimpleName() : schema.name();
            named.computeIfAbsent(name, it -> new TreeMap<>()).put(shape(raw), raw.getName());
            for (RecordComponent part : raw.getRecordComponents()) {
                follow(ResolvableType.forType(part.getGenericType(), type));
            }
        }
    }
}
