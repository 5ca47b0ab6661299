package org.hito.operation.plan;

/** The strategic axis to which an action contributes (Q19). */
public enum StrategicAxis {
    LEADERSHIP_STRATEGY,
    NETWORKS_COOPERATION,
    INNOVATION,
    BUSINESS_DEVELOPMENT,
    INTERNATIONALISATION
}
