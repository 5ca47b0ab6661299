package org.hito.results.indicator;

/** Whether an indicator measures the initiative or its cluster. The two are never mixed (Q17). */
public enum IndicatorSubject {
    INITIATIVE,
    CLUSTER
}
