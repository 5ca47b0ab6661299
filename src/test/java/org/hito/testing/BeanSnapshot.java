package org.hito.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.test.util.AopTestUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The in-memory state of Hito's beans: the fields, maps, collections and atomic values that can be reached from them through
 * Hito's own classes. It is found by reflection, so a new cache is reset without being registered. Static fields and the inside of
 * other library objects are not covered.
 */
final class BeanSnapshot {

    private final List<Runnable> resets = new ArrayList<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private final Set<String> exempt;
    private final Set<String> unusedExemptions;

    /** @param exempt fields that keep their content, as {@code SimpleClassName.field} */
    BeanSnapshot(Collection<?> beans, Set<String> exempt) {
        this.exempt = exempt;
        this.unusedExemptions = new HashSet<>(exempt);
        beans.stream().filter(it -> isOwn(it.getClass())).forEach(this::follow);
        while (!pending.isEmpty()) {
            capture(pending.pop());
        }
        if (!unusedExemptions.isEmpty()) {
            throw new IllegalArgumentException("No bean has these fields: " + unusedExemptions);
        }
    }

    void restore() {
        resets.forEach(Runnable::run);
    }

    private void follow(@Nullable Object value) {
        if (value != null && !(value instanceof String) && seen.add(value)) {
            pending.push(value);
        }
    }

    @SuppressWarnings("unchecked")
    private void capture(Object value) {
        if (AopUtils.isAopProxy(value)) {
            follow(AopTestUtils.getUltimateTargetObject(value));
        } else if (isOwn(value.getClass())) {
            ReflectionUtils.doWithFields(
                    value.getClass(),
                    field -> captureField(value, field),
                    field -> isOwn(field.getDeclaringClass()) && !Modifier.isStatic(field.getModifiers()));
        } else if (value instanceof Map<?, ?> map) {
            captureMap((Map<Object, Object>) map);
        } else if (value instanceof Collection<?> collection) {
            captureCollection((Collection<Object>) collection);
        } else if (value instanceof AtomicReference<?> atomic) {
            captureValue(atomic::get, ((AtomicReference<Object>) atomic)::set);
        } else if (value instanceof AtomicBoolean atomic) {
            captureValue(atomic::get, atomic::set);
        } else if (value instanceof AtomicInteger atomic) {
            captureValue(atomic::get, atomic::set);
        } else if (value instanceof AtomicLong atomic) {
            captureValue(atomic::get, atomic::set);
        }
    }

    private void captureField(Object owner, Field field) {
        String name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
        if (exempt.contains(name)) {
            unusedExemptions.remove(name);
            return;
        }
        ReflectionUtils.makeAccessible(field);
        if (Modifier.isFinal(field.getModifiers())) {
            follow(ReflectionUtils.getField(field, owner));
        } else if (field.getType() == OutputStream.class) {
            // An open file cannot be restored. Its owner opens a new one on the next write.
            close(owner, field);
            resets.add(() -> close(owner, field));
        } else {
            captureValue(
                    () -> ReflectionUtils.getField(field, owner), it -> ReflectionUtils.setField(field, owner, it));
        }
    }

    private <T> void captureValue(Supplier<T> getter, Consumer<T> setter) {
        T saved = getter.get();
        follow(saved);
        resets.add(() -> setter.accept(saved));
    }

    /** Like a collection, a map is written only if it has changed, because it may be unmodifiable. */
    private void captureMap(Map<Object, Object> map) {
        Map<Object, Object> saved = new LinkedHashMap<>(map);
        saved.values().forEach(this::follow);
        resets.add(() -> {
            if (!same(map.keySet(), saved.keySet()) || !same(map.values(), saved.values())) {
                map.clear();
                map.putAll(saved);
            }
        });
    }

    private void captureCollection(Collection<Object> collection) {
        List<Object> saved = new ArrayList<>(collection);
        saved.forEach(this::follow);
        resets.add(() -> {
            if (!same(collection, saved)) {
                collection.clear();
                collection.addAll(saved);
            }
        });
    }

    private static boolean same(Collection<Object> current, Collection<Object> saved) {
        Iterator<Object> expected = saved.iterator();
        return current.size() == saved.size() && current.stream().allMatch(it -> it == expected.next());
    }

    private static void close(Object owner, Field field) {
        if (ReflectionUtils.getField(field, owner) instanceof OutputStream stream) {
            try {
                stream.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ReflectionUtils.setField(field, owner, null);
        }
    }

    private static boolean isOwn(Class<?> type) {
        return type.getName().startsWith("org.hito.");
    }
}
