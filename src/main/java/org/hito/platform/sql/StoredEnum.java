package org.hito.platform.sql;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestAttributes;

/**
 * Parses enum values read from the database, where a direct edit may have left unknown ones. For an unknown value, a
 * read-only request gets a fallback (an empty value or the last constant) and the page shows the stored text. A request
 * that changes data is rejected.
 */
public final class StoredEnum {

    private static final String UNKNOWN = StoredEnum.class.getName();

    private StoredEnum() {}

    public static <E extends Enum<E>> E of(Class<E> enumType, String word) {
        E[] known = enumType.getEnumConstants();
        return find(enumType, word).orElseGet(() -> fallback(word, known[known.length - 1]));
    }

    /** Returns empty for an unknown value, for callers that have a better fallback than the last constant. */
    public static <E extends Enum<E>> Optional<E> find(Class<E> enumType, @Nullable String word) {
        return Arrays.stream(enumType.getEnumConstants())
                .filter(it -> it.name().equals(word))
                .findFirst();
    }

    /** The raw database values that this page could not parse. */
    public static Set<String> unknown() {
        RequestAttributes page = RequestCache.readOnlyRequest();
        return page == null ? Set.of() : Set.copyOf(unknown(page));
    }

    /** @param shown the fallback that a page shows */
    static <T> @Nullable T fallback(String word, @Nullable T shown) {
        RequestAttributes page = RequestCache.readOnlyRequest();
        if (page == null) {
            throw new StateConflict("problem.stored-word", word);
        }
        unknown(page).add(word);
        return shown;
    }

    @SuppressWarnings("unchecked")
    private static Set<String> unknown(RequestAttributes page) {
        Object known = page.getAttribute(UNKNOWN, RequestAttributes.SCOPE_REQUEST);
        if (known == null) {
            known = new LinkedHashSet<String>();
            page.setAttribute(UNKNOWN, known, RequestAttributes.SCOPE_REQUEST);
        }
        return (Set<String>) known;
    }
}
