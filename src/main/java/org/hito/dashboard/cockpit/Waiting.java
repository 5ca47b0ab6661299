package org.hito.dashboard.cockpit;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that waits, and for whom.
 *
 * @param what the step, with what it is about
 * @param who names of those who can move it; never empty, as what nobody has is the administrator's
 * @param due null where no day is set, and while it rests
 */
public record Waiting(String what, List<String> who, Instant since, @Nullable Instant due) {

    Waiting forThem(List<String> names) {
        return new Waiting(what, names, since, due);
    }
}
