package org.hito.operation.year;

/** The factors that sustain an initiative (Q15). */
public enum SustainabilityFactor {
    TRUST,
    SERVICES,
    COMMITMENT,
    POLITICAL_WILL,
    INSTITUTIONS,
    INTERESTS,
    PROMOTION,
    RESULTS
}
