package org.hito.project.register;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * Records which gates (stage reviews) a project had passed before it was imported into Hito.
 *
 * @param gate the last of them
 * @param decidedBy who decided at that gate, as free text
 * @param minutes the document that records the decision, or null
 */
public record EarlierGates(
        Gate gate,
        LocalDate decidedOn,
        String decidedBy,
        @Nullable String minutes) {}
