package org.hito.audit.record;

/** What the audit module needs to know about the signed-in user. The identity module implements it. */
public interface CurrentReader {

    boolean isAuditor();
}
