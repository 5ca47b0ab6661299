package org.hito.workflow.validation;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Determines which form fields Hito's code requires, by inspecting the Java record to which the form is bound. */
final class NeededAnswers {

    private NeededAnswers() {}

    /**
     * A conditional field is nullable in its record even if the code relies on it, so it always counts as needed.
     *
     * @param recordName the simple name of the form's record, which most forms of the phases do not have
     * @param field a required field of the shipped form
     */
    static boolean includes(String recordName, FormField field) {
        return recordsNamed(recordName)
                .flatMap(it -> components(it, field.path()))
                .filter(it -> it.getType() != boolean.class)
                .anyMatch(
                        it -> field.hide().isPresent() || !it.getAnnotatedType().isAnnotationPresent(Nullable.class));
    }

    private static Stream<RecordComponent> components(Class<?> type, String path) {
        String[] keys = path.split("\\.", 2);
        return Stream.ofNullable(type.getRecordComponents())
                .flatMap(Arrays::stream)
                .filter(it -> it.getName().equals(keys[0]))
                .flatMap(it -> keys.length == 1 ? Stream.of(it) : components(rowType(it), keys[1]));
    }

    private static Class<?> rowType(RecordComponent component) {
        return ResolvableType.forType(component.getGenericType()).getGeneric().resolve(component.getType());
    }

    private static Stream<Class<?>> recordsNamed(String name) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.setResourcePattern("**/" + name + ".class");
        scanner.addIncludeFilter((reader, factory) -> true);
        return scanner.findCandidateComponents("org.hito").stream()
                .map(it -> ClassUtils.resolveClassName(
                        Objects.requireNonNull(it.getBeanClassName()), NeededAnswers.class.getClassLoader()));
    }
}
