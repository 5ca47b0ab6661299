package org.hito.command;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.platform.servlet.HandlerParameters;
import org.hito.platform.text.InvisibleCharacters;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.http.HttpStatus;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.server.ResponseStatusException;

/**
 * Applies the rules for text and dates to a whole input record, with its lists and nested records. The rules are those of
 * {@link InvisibleCharacters} and {@link DateRule}. JSON trees are left to the form that validates them.
 */
final class InputValues {

    private final UnaryOperator<String> texts;
    private final BiConsumer<String, Object> visitor;

    private InputValues(UnaryOperator<String> texts, BiConsumer<String, Object> visitor) {
        this.texts = texts;
        this.visitor = visitor;
    }

    /** The input of a page, without the characters that were pasted by accident. */
    static Object cleaned(Object input) {
        return new InputValues(InvisibleCharacters::clean, (field, value) -> {}).copy("", input);
    }

    /** The input with its text normalised. Forbidden characters and impossible dates are added to the errors. */
    static Object checked(Object input, DateRule dates, List<FieldError> errors) {
        return new InputValues(InvisibleCharacters::normalise, (field, value) -> {
                    if (value instanceof String text && InvisibleCharacters.hasForbiddenInText(text)) {
                        errors.add(new FieldError(field, "type", Map.of("kind", "textarea")));
                    } else if (value instanceof LocalDate day) {
                        dates.check(field, day, errors::add);
                    }
                })
                .copy("", input);
    }

    /** Returns the same instance if nothing changes. */
    private Object copy(String path, Object value) {
        Object copy = copyByType(path, value);
        visitor.accept(path, copy);
        return copy.equals(value) ? value : copy;
    }

    private Object copyByType(String path, Object value) {
        if (value instanceof String text) {
            return texts.apply(text);
        }
        if (value instanceof Record record) {
            return copyRecord(path, record);
        }
        if (value instanceof List<?> list) {
            return copyItems(path, list);
        }
        if (value instanceof Set<?> set) {
            return new LinkedHashSet<>(copyItems(path, set));
        }
        return value instanceof Map<?, ?> map ? copyEntries(path, map) : value;
    }

    private List<@Nullable Object> copyItems(String path, Collection<?> items) {
        List<@Nullable Object> copies = new ArrayList<>();
        for (Object item : items) {
            copies.add(item == null ? null : copy(path + "[" + copies.size() + "]", item));
        }
        return copies;
    }

    private Map<Object, @Nullable Object> copyEntries(String path, Map<?, ?> entries) {
        Map<Object, @Nullable Object> copies = new LinkedHashMap<>();
        entries.forEach((key, value) -> copies.put(key, value == null ? null : copy(path + "." + key, value)));
        return copies;
    }

    private Object copyRecord(String path, Record record) {
        List<@Nullable Object> values = new ArrayList<>();
        List<@Nullable Object> copies = new ArrayList<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            Object value = ReflectionUtils.invokeMethod(accessor, record);
            boolean exempt =
                    HandlerParameters.isVerbatim(component) || accessor.isAnnotationPresent(JsonAnySetter.class);
            String field = path.isEmpty() ? component.getName() : path + "." + component.getName();
            values.add(value);
            copies.add(value == null || exempt ? value : copy(field, value));
        }
        try {
            return copies.equals(values) ? record : BeanUtils.instantiateClass(constructor(record), copies.toArray());
        } catch (BeanInstantiationException invalid) {
            // The record validates itself, and one of its texts has turned out to be blank.
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, null, invalid);
        }
    }

    private static Constructor<?> constructor(Record record) {
        Class<?>[] types = Stream.of(record.getClass().getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            return record.getClass().getDeclaredConstructor(types);
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException("Every record has a canonical constructor", impossible);
        }
    }
}
