package org.hito.assurance.analysis.web;

import org.jspecify.annotations.Nullable;

/**
 * Words that are put on an element of a diagram.
 *
 * @param marker class that colours the element; the words say the same
 * @param path where the words lead, or null
 */
record DiagramNote(String element, String text, String marker, @Nullable String path) {}
