package org.hito.assurance.analysis;

import org.jspecify.annotations.Nullable;

/**
 * One difference between two versions of a form or model.
 *
 * @param element the id of the step or the path of the field
 * @param name its current name, or its last one if it was removed
 * @param before the previous value, or null if there is none to show
 */
public record VersionChange(
        Kind kind,
        String element,
        String name,
        @Nullable String before,
        @Nullable String after) {

    public enum Kind {
        ADDED,
        REMOVED,
        MOVED,
        RENAMED,
        REQUIRED,
        OPTIONAL,
        /** The task is assigned to different people. */
        GIVEN,
        /** Its options, form, help text or limits changed. */
        CHANGED
    }
}
