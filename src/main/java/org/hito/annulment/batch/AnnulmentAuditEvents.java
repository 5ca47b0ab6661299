package org.hito.annulment.batch;

/** The permanent names of this module's audit events. */
final class AnnulmentAuditEvents {

    static final String IMPORT_ANNULLED = "import.annulled";
    static final String IMPORT_CONFIRMED = "import.confirmed";

    private AnnulmentAuditEvents() {}
}
