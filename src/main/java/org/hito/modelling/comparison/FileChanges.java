package org.hito.modelling.comparison;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes to one file, in the reader's language.
 *
 * @param title the type and name of what the file defines
 * @param changes empty if the status is {@code LAYOUT_ONLY} or {@code UNREADABLE}
 */
public record FileChanges(String file, String title, Status status, List<Change> changes) {

    public enum Status {
        ADDED,
        REMOVED,
        CHANGED,
        LAYOUT_ONLY,
        UNREADABLE
    }

    /** @param element the id of the step or rule, or the key of the question */
    @Schema(name = "ElementChange")
    public record Change(Status status, String element, String title, List<Detail> details) {}

    /** @param before null for a new element */
    @Schema(name = "ElementChangeDetail")
    public record Detail(String label, @Nullable String before, String after) {}
}
