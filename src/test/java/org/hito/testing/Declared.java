package org.hito.testing;

import java.util.stream.Stream;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Finds Hito's classes by scanning the class path, such as all implementations of an interface. It is for tests that
 * start no Spring context.
 */
public final class Declared {

    private Declared() {}

    public static Stream<Class<?>> implementationsOf(Class<?> type) {
        return matching(new AssignableTypeFilter(type));
    }

    static Stream<Class<?>> matching(TypeFilter filter) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(filter);
        return scanner.findCandidateComponents("org.hito").stream()
                .map(it -> ClassUtils.resolveClassName(it.getBeanClassName(), null));
    }
}
