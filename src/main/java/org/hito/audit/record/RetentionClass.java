package org.hito.audit.record;

/** The legal reason for retaining a record unchanged, so that a name in it remains when its person is erased. */
public enum RetentionClass {
    DECISIONS,
    MONEY
}
