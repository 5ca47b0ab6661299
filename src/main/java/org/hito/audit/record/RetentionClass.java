package org.hito.audit.record;

/** Why the law keeps a record as it is, so that a name in it stays when its person is erased. */
public enum RetentionClass {
    DECISIONS,
    MONEY
}
