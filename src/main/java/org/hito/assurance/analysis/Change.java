package org.hito.assurance.analysis;

import org.jspecify.annotations.Nullable;

/**
 * One thing in which two versions of a form or a model differ.
 *
 * @param element id of the step or path of the field
 * @param name as it is called now, or was called last
 * @param before what stood there, or null where nothing is to be told
 */
public record Change(Kind kind, String element, String name, @Nullable String before, @Nullable String after) {

    public enum Kind {
        ADDED,
        REMOVED,
        MOVED,
        RENAMED,
        REQUIRED,
        OPTIONAL,
        /** Others do it. */
        GIVEN,
        /** Its choices, its form, its help or its limits. */
        CHANGED
    }
}
