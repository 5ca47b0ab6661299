package org.hito.firms.service;

/**
 * The category of a service to firms, such as training or consulting. The chamber's method mentions such lines of service
 * but names none, so these are Hito's own choice.
 */
public enum ServiceLine {
    TRAINING,
    CONSULTING,
    QUALITY,
    INNOVATION,
    MARKET_ACCESS,
    INTERNATIONALISATION,
    FINANCING,
    DIGITALISATION
}
