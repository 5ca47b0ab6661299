package org.hito.dashboard.cockpit;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Something that is to come before a council and does not yet.
 *
 * @param name of the thing, or empty where its kind says it all: the plan of a year
 * @param due when its time runs out, or null
 * @param path where it is moved on
 * @param lacks what is missing; nothing where it only has to be put before the council
 */
public record Coming(
        Kind kind,
        String name,
        UUID initiative,
        String initiativeName,
        @Nullable LocalDate due,
        String path,
        List<Lack> lacks) {

    /** Each has its words. */
    public enum Kind {
        MILESTONE,
        YEAR_PLAN,
        YEAR_REPORT,
        PROJECT,
        CONDITION
    }

    /**
     * @param papers that the step asks for
     * @param path where the reader does it now, or null
     */
    public record Lack(String what, List<String> papers, @Nullable String path) {}

    public boolean ready() {
        return lacks.isEmpty();
    }
}
