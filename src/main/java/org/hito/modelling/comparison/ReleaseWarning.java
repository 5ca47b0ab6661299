package org.hito.modelling.comparison;

/**
 * A warning to administrators about a model release. It blocks nothing.
 *
 * @param file empty if the warning concerns the whole release
 * @param element empty if the warning concerns the whole file
 */
public record ReleaseWarning(String file, String element, String message) {}
