package org.hito.operation.year;

/** The factors that keep an initiative going, such as trust and political will. They are rated each year. */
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
