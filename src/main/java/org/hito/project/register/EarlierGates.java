package org.hito.project.register;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The gates that a project passed before it was imported. Hito decided none of them.
 *
 * @param gate the last of them
 * @param decidedBy in words
 * @param minutes the document that records the decision, or null
 */
public record EarlierGates(Gate gate, LocalDate decidedOn, String decidedBy, @Nullable String minutes) {}
