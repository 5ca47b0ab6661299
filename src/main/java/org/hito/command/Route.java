package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.web.bind.annotation.RequestMethod;

/**
 * An HTTP method and a path template.
 *
 * @param variables the declared type of each path variable, in path order
 */
public record Route(RequestMethod method, String path, Map<String, Class<?>> variables) {

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)(?::(uuid|int|number))?}");

    /** @param declaration such as {@code PUT /api/people/{id:uuid}} */
    static Route parse(String declaration) {
        String[] parts = declaration.split(" ", 2);
        Map<String, Class<?>> variables = new LinkedHashMap<>();
        VARIABLE.matcher(parts[1]).results().forEach(it -> variables.put(it.group(1), type(it.group(2))));
        return new Route(
                RequestMethod.valueOf(parts[0]), VARIABLE.matcher(parts[1]).replaceAll("{$1}"), variables);
    }

    private static Class<?> type(@Nullable String name) {
        if (name == null) {
            return String.class;
        }
        return switch (name) {
            case "uuid" -> UUID.class;
            case "int" -> Integer.class;
            default -> int.class;
        };
    }

    /** The target of a request to this route. A variable of the wrong type is a bad request. */
    public Target target(HttpServletRequest request) {
        Target target = Target.of(request);
        variables.forEach((name, type) -> {
            if (type == UUID.class || type == Integer.class) {
                new SimpleTypeConverter().convertIfNecessary(target.text(name), type);
            }
        });
        return target;
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
