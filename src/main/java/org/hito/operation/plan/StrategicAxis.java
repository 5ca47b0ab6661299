package org.hito.operation.plan;

/** The strategic area to which an action in an initiative's annual plan contributes. */
public enum StrategicAxis {
    LEADERSHIP_STRATEGY,
    NETWORKS_COOPERATION,
    INNOVATION,
    BUSINESS_DEVELOPMENT,
    INTERNATIONALISATION
}
