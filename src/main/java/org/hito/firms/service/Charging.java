package org.hito.firms.service;

/** Whether a service that an initiative offers to firms is free or paid. */
public enum Charging {
    FREE,
    CHARGED
}
