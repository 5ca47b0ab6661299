package org.hito.platform.print;

/**
 * A picture made of shapes and text. All lengths are in points.
 *
 * @param description the text alternative
 */
public record Drawing(double width, double height, String description) {}
