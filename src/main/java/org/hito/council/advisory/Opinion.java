package org.hito.council.advisory;

/** An adviser's answer in a consultation. */
public enum Opinion {
    FAVOURABLE,
    FAVOURABLE_WITH_REMARKS,
    UNFAVOURABLE
}
