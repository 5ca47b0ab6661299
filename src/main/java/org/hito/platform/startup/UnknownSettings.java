package org.hito.platform.startup;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The {@code hito.*} settings that the operator gave and that nothing reads. Holds no values, because they may be secrets. */
public record UnknownSettings(List<Unknown> all) {

    private static final Pattern OURS = Pattern.compile("(?i)hito[._-].+");

    /** Variables that {@code start.sh} reads, and those that Kubernetes sets for a service whose name begins with hito. */
    private static final Pattern OTHER_VARIABLES =
            Pattern.compile("HITO_(JAVA|JAR|READY|(\\w+_)?(SERVICE_(HOST|PORT\\w*)|PORT_\\d+_\\w+))");

    /**
     * @param name as the operator spelled it
     * @param nearest the most similar known setting, spelled as a variable if {@code name} is one
     */
    public record Unknown(String name, String nearest) {}

    static UnknownSettings in(ConfigurableEnvironment environment, KnownSettings known) {
        Map<String, Unknown> found = new TreeMap<>();
        sources(environment).forEach(source -> {
            for (String name : source.getPropertyNames()) {
                if (!OURS.matcher(name).matches()) {
                    continue;
                }
                boolean variable = source instanceof SystemEnvironmentPropertySource && !name.contains(".");
                if (!isExpected(source, name, variable, known) && !isReferenced(name, environment)) {
                    String nearest = known.nearest(name);
                    found.put(name, new Unknown(name, variable ? KnownSettings.variable(nearest) : nearest));
                }
            }
        });
        return new UnknownSettings(List.copyOf(found.values()));
    }

    private static boolean isExpected(
            EnumerablePropertySource<?> source, String name, boolean variable, KnownSettings known) {
        if (variable) {
            // Kubernetes also sets HITO_PORT=tcp://address:port
            return known.hasVariable(name)
                    || OTHER_VARIABLES.matcher(name).matches()
                    || value(source, name).startsWith("tcp://");
        }
        // a YAML key whose children are all commented out arrives as an empty value
        return known.hasProperty(name)
                || (known.hasGroup(name) && value(source, name).isEmpty());
    }

    /** An operator may use a name of their own in a placeholder, such as {@code password: ${HITO_DB_PASSWORD}}. */
    private static boolean isReferenced(String name, ConfigurableEnvironment environment) {
        return sources(environment)
                .flatMap(source -> Arrays.stream(source.getPropertyNames()).map(it -> value(source, it)))
                .anyMatch(it -> it.contains("${" + name + "}") || it.contains("${" + name + ":"));
    }

    private static String value(EnumerablePropertySource<?> source, String name) {
        Object value = source.getProperty(name);
        return value == null ? "" : value.toString();
    }

    private static Stream<EnumerablePropertySource<?>> sources(ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .map(it -> (EnumerablePropertySource<?>) it);
    }
}
