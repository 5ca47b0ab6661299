package org.hito;

import com.tngtech.archunit.core.domain.Dependency;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.modulith.ApplicationModule;
import org.springframework.modulith.NamedInterface;
import org.springframework.util.ClassUtils;

/** Reads Spring Modulith's annotations, to decide whether one package may use another. */
final class DeclaredDependencies {

    private static final String ROOT = "org.hito.";

    private final Map<List<String>, Boolean> verdicts = new HashMap<>();
    private final Map<String, List<String>> chains = new HashMap<>();

    boolean allow(Dependency dependency) {
        String from = dependency.getOriginClass().getPackageName();
        String to = dependency.getTargetClass().getBaseComponentType().getPackageName();
        return verdicts.computeIfAbsent(List.of(from, to), it -> allow(from, to));
    }

    static boolean allow(String fromPackage, String toPackage) {
        if (!(fromPackage + ".").startsWith(ROOT) || !toPackage.startsWith(ROOT)) {
            return true;
        }
        String to = module(toPackage);
        boolean exposed = toPackage.equals(ROOT + to) || declaration(to).type() == ApplicationModule.Type.OPEN;
        if (!fromPackage.startsWith(ROOT)) {
            // the application's root package declares no dependencies, and may use the interfaces of all modules
            return exposed || !interfaceNames(toPackage).isEmpty();
        }
        String from = module(fromPackage);
        if (from.equals(to)) {
            return true;
        }
        List<String> allowed = Arrays.stream(declaration(from).allowedDependencies())
                .map(it -> it.replace(" ", ""))
                .toList();
        if (exposed) {
            return allowed.contains(to);
        }
        return interfaceNames(toPackage).stream().anyMatch(name -> allowed.contains(to + "::" + name));
    }

    /** The longest chain of declared dependencies that starts with this module. */
    List<String> longestChain(String module) {
        List<String> known = chains.get(module);
        if (known != null) {
            return known;
        }
        List<String> below = dependencies(module)
                .map(this::longestChain)
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        List<String> chain = Stream.concat(Stream.of(module), below.stream()).toList();
        chains.put(module, chain);
        return chain;
    }

    /** The dependencies of a module that it does not also have through another one. */
    static List<String> withoutImplied(String module) {
        Set<String> implied = new HashSet<>();
        dependencies(module).forEach(it -> addTransitive(it, implied));
        return dependencies(module).filter(it -> !implied.contains(it)).sorted().toList();
    }

    private static void addTransitive(String module, Set<String> found) {
        dependencies(module).filter(found::add).forEach(it -> addTransitive(it, found));
    }

    private static Stream<String> dependencies(String module) {
        return Arrays.stream(declaration(module).allowedDependencies())
                .map(it -> it.split(" ::")[0])
                .distinct();
    }

    private static String module(String packageName) {
        return packageName.split("\\.")[2];
    }

    private static ApplicationModule declaration(String module) {
        return packageInfo(ROOT + module).getAnnotation(ApplicationModule.class);
    }

    /** Empty for a package that is internal to its module. */
    private static List<String> interfaceNames(String packageName) {
        NamedInterface named = ClassUtils.isPresent(packageName + ".package-info", null)
                ? AnnotatedElementUtils.getMergedAnnotation(packageInfo(packageName), NamedInterface.class)
                : null;
        if (named == null) {
            return List.of();
        }
        return named.name().length > 0
                ? List.of(named.name())
                : List.of(packageName.substring(packageName.lastIndexOf('.') + 1));
    }

    private static Class<?> packageInfo(String packageName) {
        return ClassUtils.resolveClassName(packageName + ".package-info", null);
    }
}
