package org.hito.platform.past;

import java.time.LocalDate;
import java.util.Map;
import org.hito.platform.problem.NotFound;

/** Thrown if a record that the user may see today did not exist yet on the requested as-of date. */
final class NotCreatedYet extends NotFound {

    private final String since;

    /** @param day the first day on which the record exists, formatted */
    NotCreatedYet(LocalDate since, String day) {
        super("problem.not-there-yet", day);
        this.since = since.toString();
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("since", since);
    }
}
