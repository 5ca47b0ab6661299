package org.hito.dashboard.timeline;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A matter that will go to a council but has not been submitted yet.
 *
 * @param name empty if the kind is enough, as for an annual plan
 * @param due the deadline, or null
 * @param path the page on which to work on it
 * @param lacks the missing steps; empty if it only has to be submitted
 */
public record UpcomingMatter(
        Kind kind,
        String name,
        UUID initiative,
        String initiativeName,
        @Nullable LocalDate due,
        String path,
        List<MissingStep> lacks) {

    /** Each constant has a translated label. */
    public enum Kind {
        MILESTONE,
        YEAR_PLAN,
        YEAR_REPORT,
        PROJECT,
        CONDITION
    }

    /**
     * @param papers the documents that the step requires
     * @param path the page on which the user can do the step now, or null
     */
    public record MissingStep(
            String what, List<String> papers, @Nullable String path) {}

    public boolean ready() {
        return lacks.isEmpty();
    }
}
