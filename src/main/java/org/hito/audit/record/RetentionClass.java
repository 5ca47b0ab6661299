package org.hito.audit.record;

/**
 * The legal reason for retaining a record unchanged. A person's name stays in such a record when their other personal
 * data are erased.
 */
public enum RetentionClass {
    DECISIONS,
    MONEY
}
