package org.hito.history.diagram;

import java.time.LocalDate;
import org.hito.workflow.engine.Models;
import org.jspecify.annotations.Nullable;

/**
 * A step of a diagram, as the table beside it lists it.
 *
 * @param state a state of {@link StepFacts}, or BEFORE if it was done before the import
 * @param day when it ended, or since when it is active
 * @param path of its details
 * @param opens the diagram that it last called, or null
 * @param table the key and version of the decision table that it applies, or null
 */
public record DiagramLine(
        String id,
        String name,
        String state,
        Models.Kind kind,
        @Nullable LocalDate day,
        StepFacts facts,
        String path,
        @Nullable String opens,
        @Nullable String table) {

    public boolean human() {
        return kind.human();
    }

    /** Whether the picture has a note with its date. Events and automatic steps have the date of the step before them. */
    public boolean noted() {
        return human() && day != null;
    }
}
