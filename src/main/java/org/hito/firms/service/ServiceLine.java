package org.hito.firms.service;

/** The area in which a service strengthens a firm. The method mentions lines but names none, so these are Hito's own choice. */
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
