package org.hito.results.base;

/** The columns of an extract that the count reads. */
enum ExtractColumn {
    NIT,
    STATUS,
    ACTIVITY,
    CHAMBER
}
