package org.hito.briefing.brief;

import java.util.Optional;
import java.util.function.Supplier;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;

/**
 * Reads one part of a voting brief or meeting pack, and returns empty if the current user may not see it, instead of
 * rejecting the whole request.
 */
public final class IfPermitted {

    private IfPermitted() {}

    /** Empty if the current user may not read it. Call it outside a transaction, which a rejection would roll back. */
    public static <T> Optional<T> read(Supplier<T> guarded) {
        try {
            return Optional.of(guarded.get());
        } catch (NotFound | NotAllowed rejected) {
            return Optional.empty();
        }
    }
}
