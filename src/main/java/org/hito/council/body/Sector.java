package org.hito.council.body;

/**
 * The sector, public or private, that a council seat represents. The council that decides on an initiative has seats of
 * both.
 */
public enum Sector {
    PUBLIC,
    PRIVATE
}
