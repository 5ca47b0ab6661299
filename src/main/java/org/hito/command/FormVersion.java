package org.hito.command;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values that a form was opened with, as a short hash of each. That is enough to tell who changed which value, and it needs
 * no state on the server.
 */
public final class FormVersion {

    public static final String PARAMETER = "_version";

    private static final int NAME_LENGTH = 8;
    private static final int VALUE_LENGTH = 12;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{" + (NAME_LENGTH + VALUE_LENGTH) + "}");

    /** Each one is the hash of a name, followed by the hash of its value. Empty fields have none. */
    private final SortedSet<String> hashes = new TreeSet<>();

    private FormVersion() {}

    public static FormVersion of(Collection<? extends Map.Entry<String, ?>> fields) {
        FormVersion version = new FormVersion();
        fields.forEach(it -> version.hashes.addAll(hashes(it.getKey(), it.getValue())));
        return version;
    }

    /** The version that the current request's form carries. The API never sends one. */
    public static Optional<FormVersion> sent() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                        && "POST".equals(current.getRequest().getMethod())
                ? parse(current.getRequest().getParameter(PARAMETER))
                : Optional.empty();
    }

    /** Damaged parts are ignored, so their fields count as changed. */
    public static Optional<FormVersion> parse(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        FormVersion version = new FormVersion();
        HASH.matcher(text).results().forEach(it -> version.hashes.add(it.group()));
        return Optional.of(version);
    }

    /** Whether the field had this value when the form was opened. */
    public boolean had(String name, @Nullable Object value) {
        return opened(name).equals(hashes(name, value));
    }

    /** Whether another user has changed the field to a value that differs from this user's. */
    public boolean conflicts(String name, @Nullable Object saved, @Nullable Object typed) {
        return !had(name, saved) && !normalise(saved).equals(normalise(typed));
    }

    /** Whether two values differ only in what a trip through the browser changes. */
    public static boolean isSame(JsonNode first, JsonNode second) {
        return normalise(first).equals(normalise(second));
    }

    /** Whether a value counts as no answer. */
    public static boolean isEmpty(JsonNode value) {
        return normalise(value).isEmpty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FormVersion version && hashes.equals(version.hashes);
    }

    @Override
    public int hashCode() {
        return hashes.hashCode();
    }

    @Override
    public String toString() {
        return "v." + String.join(".", hashes);
    }

    private Set<String> opened(String name) {
        String prefix = hash(name, NAME_LENGTH);
        return hashes.subSet(prefix, prefix + Character.MAX_VALUE);
    }

    private static Set<String> hashes(String name, @Nullable Object value) {
        String text = normalise(value);
        return text.isEmpty() ? Set.of() : Set.of(hash(name, NAME_LENGTH) + hash(text, VALUE_LENGTH));
    }

    private static String hash(String text, int length) {
        return DigestUtils.sha256Hex(text).substring(0, length);
    }

    /** Removes the differences that a trip through the browser causes: types, line ends, empty values and the order of choices. */
    private static String normalise(@Nullable Object value) {
        if (value instanceof ObjectNode object) {
            return object.propertyStream()
                    .flatMap(it -> hashes(it.getKey(), it.getValue()).stream())
                    .sorted()
                    .collect(Collectors.joining());
        }
        if (value instanceof ArrayNode array) {
            return normalise(array.path(0).isObject() ? array.values() : new HashSet<>(array.values()));
        }
        if (value instanceof JsonNode node) {
            return node.isNumber()
                    ? node.decimalValue().stripTrailingZeros().toString()
                    : normalise(node.isNull() ? null : node.asString(""));
        }
        if (value instanceof Collection<?> several) {
            Stream<String> items = several.stream().map(FormVersion::normalise).filter(it -> !it.isEmpty());
            return (several instanceof Set ? items.sorted() : items).collect(Collectors.joining("\0"));
        }
        String text = Objects.toString(value, "").replace("\r\n", "\n").strip();
        return text.equals("false") ? "" : text;
    }
}
