package org.hito.document;

/** The permanent names of this module's audit events. */
public final class DocumentAuditEvents {

    /** An upload's entry names the form in which the file was attached, if any. */
    public static final String UPLOADED = "document.uploaded";

    private DocumentAuditEvents() {}
}
