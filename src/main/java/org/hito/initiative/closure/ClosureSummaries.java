package org.hito.initiative.closure;

import java.time.LocalDate;
import java.util.Optional;
import org.hito.initiative.Initiative;

/** Summarises the orderly closure of an initiative. Implemented by the module that closes initiatives. */
public interface ClosureSummaries {

    /**
     * @param farewell what the initiative leaves behind
     * @param path the page that shows what became of each item
     */
    record ClosureSummary(LocalDate on, String farewell, String path) {}

    /** The caller must check that the user can see the initiative. */
    Optional<ClosureSummary> summaryOf(Initiative initiative);
}
