package org.hito.results.indicator;

/**
 * Whether an indicator measures the initiative itself or its whole cluster of firms. The two kinds of result are never
 * mixed.
 */
public enum IndicatorSubject {
    INITIATIVE,
    CLUSTER
}
