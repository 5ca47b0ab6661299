package org.hito.platform;

import java.util.Optional;
import java.util.UUID;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Parses ids from requests. Ids are opaque to clients, so a malformed id is treated as not found. */
public final class Ids {

    private static final int LONGEST = 36;
    private static final int DASHES = 4;

    private Ids() {}

    public static UUID of(String id) {
        return of(id, "problem.not-found");
    }

    /** @param problem message key of the {@link NotFound} */
    public static UUID of(String id, String problem) {
        return find(id).orElseThrow(() -> new NotFound(problem));
    }

    public static UUID ofInitiative(String id) {
        return of(id, "problem.initiative-not-found");
    }

    /** Parses a list filter. Returns {@link Optional#empty} for a malformed id, which matches nothing. */
    public static Optional<Filter> filter(@Nullable String id) {
        return id == null || id.isEmpty() ? Optional.of(Filter.NONE) : find(id).map(Filter::new);
    }

    /** @param id null for no filter */
    public record Filter(@Nullable UUID id) {

        static final Filter NONE = new Filter(null);
    }

    public static Optional<UUID> find(String id) {
        // history pages mostly pass plain text here, and an exception for each value costs more than rendering the
        // entry
        if (id.length() > LONGEST || StringUtils.countOccurrencesOf(id, "-") != DASHES) {
            return Optional.empty();
        }
        try {
            return Optional.of(UUID.fromString(id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
