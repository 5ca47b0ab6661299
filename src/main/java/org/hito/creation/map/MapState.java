package org.hito.creation.map;

/** Which state of the cluster a map shows. */
public enum MapState {
    AS_IS,
    SHOULD_BE
}
