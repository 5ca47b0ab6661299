package org.hito.assurance.proof;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.ReflectionUtils;

/** Measures the memory that an object retains by walking its references, because the heap size also depends on other threads. */
final class RetainedSize {

    private RetainedSize() {}

    /** Counts the characters and bytes reachable from the object, including values captured by lambdas. */
    static long by(Object root) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> left = new ArrayDeque<>(Set.of(Optional.of(root)));
        long size = 0;
        while (!left.isEmpty()) {
            Object next = left.pop();
            if (next instanceof CharSequence text) {
                size += text.length();
            } else if (next instanceof byte[] bytes) {
                size += bytes.length;
            } else {
                parts(next, it -> {
                    if (it != null && seen.add(it)) {
                        left.push(it);
                    }
                });
            }
        }
        return size;
    }

    private static void parts(Object whole, Consumer<Object> part) {
        if (whole instanceof Collection<?> items) {
            items.forEach(part);
        } else if (whole instanceof Map<?, ?> map) {
            map.keySet().forEach(part);
            map.values().forEach(part);
        } else if (whole instanceof Optional<?> perhaps) {
            perhaps.ifPresent(part);
        } else if (isData(whole.getClass())) {
            ReflectionUtils.doWithFields(
                    whole.getClass(),
                    field -> part.accept(field.trySetAccessible() ? field.get(whole) : null),
                    field -> !Modifier.isStatic(field.getModifiers()));
        }
    }

    /** Spring beans do not count, because they exist regardless of the measured object. */
    private static boolean isData(Class<?> type) {
        return type.getName().startsWith("tools.jackson.databind.node.")
                || (type.getName().startsWith("org.hito.")
                        && !AnnotatedElementUtils.hasAnnotation(type, Component.class));
    }
}
