package org.hito.command;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.Sha256;
import org.hito.platform.web.RequestPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values that an edit form was opened with, as a short hash of each field and each row. That is enough to tell who changed
 * which field, and it needs no state on the server.
 */
public final class FormVersion {

    public static final String PARAMETER = "_version";

    private static final int NAME_LENGTH = 8;
    private static final int VALUE_LENGTH = 12;
    private static final String ROW = "[]";
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{" + (NAME_LENGTH + VALUE_LENGTH) + "}");

    /** Each one is the hash of a name, followed by the hash of its value. Empty fields have none. */
    private final SortedSet<String> hashes = new TreeSet<>();

    private FormVersion() {}

    public static FormVersion of(Collection<? extends Map.Entry<String, ?>> fields) {
        FormVersion version = new FormVersion();
        for (Map.Entry<String, ?> field : fields) {
            version.hashes.addAll(hashes(field.getKey(), field.getValue()));
            if (field.getValue() instanceof ArrayNode rows) {
                version.hashes.addAll(rows(field.getKey(), rows).keySet());
            }
        }
        return version;
    }

    /** The version that the current request's form carries. The API never sends one. */
    public static Optional<FormVersion> sent() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                        && "POST".equals(current.getRequest().getMethod())
                        && RequestPaths.isPageRequest()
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

    /** Combines two people's changes to a list. Empty if both changed the same row, or if rows cannot be distinguished. */
    public Optional<ArrayNode> mergeRows(String name, ArrayNode saved, ArrayNode typed) {
        Set<String> before = opened(name + ROW);
        Map<String, JsonNode> theirs = rows(name, saved);
        Map<String, JsonNode> mine = rows(name, typed);
        if (theirs.size() < saved.size()
                || mine.size() < typed.size()
                || before.stream().anyMatch(it -> !theirs.containsKey(it) && !mine.containsKey(it))) {
            return Optional.empty();
        }
        mine.keySet().removeIf(it -> before.contains(it) && !theirs.containsKey(it));
        ArrayNode merged = saved.arrayNode().addAll(mine.values());
        int index = 0;
        for (Map.Entry<String, JsonNode> row : theirs.entrySet()) {
            if (!before.contains(row.getKey()) && !mine.containsKey(row.getKey())) {
                merged.insert(index, row.getValue());
            }
            index++;
        }
        return Optional.of(merged);
    }

    /** Whether two values differ only in what a trip through the browser changes. */
    public static boolean isSame(JsonNode first, JsonNode second) {
        return normalise(first).equals(normalise(second));
    }

    @Override
    public String toString() {
        return "v." + String.join(".", hashes);
    }

    private Set<String> opened(String name) {
        String prefix = hash(name, NAME_LENGTH);
        return hashes.subSet(prefix, prefix + Character.MAX_VALUE);
    }

    private static Map<String, JsonNode> rows(String name, ArrayNode rows) {
        Map<String, JsonNode> byHash = new LinkedHashMap<>();
        rows.forEach(row -> hashes(name + ROW, row).forEach(it -> byHash.put(it, row)));
        return byHash;
    }

    private static Set<String> hashes(String name, @Nullable Object value) {
        String text = normalise(value);
        return text.isEmpty() ? Set.of() : Set.of(hash(name, NAME_LENGTH) + hash(text, VALUE_LENGTH));
    }

    private static String hash(String text, int length) {
        return Sha256.hex(text).substring(0, length);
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
