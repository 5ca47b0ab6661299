package org.hito.testing;

import java.util.stream.Stream;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/** Finds declarations on the class path, for tests that start no application. */
public final class Declared {

    private Declared() {}

    public static Stream<Class<?>> implementationsOf(Class<?> type) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AssignableTypeFilter(type));
        return scanner.findCandidateComponents("org.hito").stream()
                .map(it -> ClassUtils.resolveClassName(it.getBeanClassName(), null));
    }
}
