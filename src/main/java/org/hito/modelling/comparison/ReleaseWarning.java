package org.hito.modelling.comparison;

/**
 * Something that an administrator should look at, although it blocks nothing.
 *
 * @param file empty if the warning concerns the whole release
 * @param element empty if the warning concerns the whole file
 */
public record ReleaseWarning(String file, String element, String message) {}
