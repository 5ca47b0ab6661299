package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.UriComponentsBuilder;

/** The path variables and request parameters that identify the record on which a command acts. */
public record Target(Map<String, String> variables, MultiValueMap<String, String> parameters) {

    /** For commands that act on no record. */
    public static final Target NONE = new Target(Map.of(), MultiValueMap.fromMultiValue(Map.of()));

    private static final String ID = "id";

    public static Target of(@Nullable UUID id) {
        return NONE.withId(id);
    }

    @SuppressWarnings("unchecked")
    public static Target of(HttpServletRequest request) {
        Object variables = request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE);
        MultiValueMap<String, String> parameters = new LinkedMultiValueMap<>();
        request.getParameterMap().forEach((name, values) -> parameters.addAll(name, List.of(values)));
        return new Target(variables == null ? Map.of() : (Map<String, String>) variables, parameters);
    }

    public Target with(String variable, Object value) {
        Map<String, String> more = new HashMap<>(variables);
        more.put(variable, value.toString());
        return new Target(more, parameters);
    }

    /** The same target with another id, or with none. */
    public Target withId(@Nullable UUID id) {
        Map<String, String> others = new HashMap<>(variables);
        others.remove(ID);
        Target without = new Target(others, parameters);
        return id == null ? without : without.with(ID, id);
    }

    /** False for routes without an id, and for a form that was requested without naming a record. */
    public boolean hasId() {
        return variables.containsKey(ID);
    }

    /** @param notFound the message key for a missing or malformed id */
    public UUID id(String notFound) {
        return id(ID, notFound);
    }

    public UUID id(String variable, String notFound) {
        return Ids.of(text(variable), notFound);
    }

    /** @param notFound the message key for a missing or malformed number */
    public int number(String variable, String notFound) {
        try {
            return Integer.parseInt(text(variable));
        } catch (NumberFormatException malformed) {
            throw new NotFound(notFound);
        }
    }

    /** Empty if the route has no such variable. */
    public String text(String variable) {
        return variables.getOrDefault(variable, "");
    }

    public @Nullable String parameter(String name) {
        return parameters.getFirst(name);
    }

    /** Fills the variables of a path template. */
    public String expand(String template) {
        return UriComponentsBuilder.fromUriString(template)
                .encode()
                .buildAndExpand(variables)
                .toUriString();
    }
}
