package org.hito.results.indicator;

/** The area of results that an indicator measures, such as sales, exports or employment. */
public enum ResultArea {
    SALES,
    EXPORTS,
    EMPLOYMENT,
    FIRMS,
    ENVIRONMENT,
    IMPORTS,
    FDI,
    WAGES,
    INNOVATION,
    PRICES,
    VALUE_ADDED,
    COSTS,
    PRODUCTIVITY,
    PUBLIC_FUNDING
}
