package org.hito.assurance.analysis.web;

import org.jspecify.annotations.Nullable;

/**
 * A text overlay on an element of a diagram.
 *
 * @param marker the CSS class that colours the element; the text conveys the same information
 * @param path the link target, or null
 */
record DiagramNote(
        String element,
        String text,
        String marker,
        @Nullable String path) {}
