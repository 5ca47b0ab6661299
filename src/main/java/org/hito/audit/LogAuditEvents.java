package org.hito.audit;

/** The permanent names of this module's audit events. */
public final class LogAuditEvents {

    public static final String ACCESS_REFUSED = "access.refused";

    public static final String BASELINE_RECORDED = "audit.baseline-recorded";
    public static final String COPY_JOINED = "audit.copy-joined";
    public static final String DIFFERENCE_FOUND = "audit.difference-found";
    public static final String DIFFERENCE_RESOLVED = "audit.difference-resolved";
    public static final String EARLIER_FACTS_TOLD = "audit.earlier-facts-told";
    public static final String EXPORTED = "audit.exported";
    public static final String MESSAGES_HELD = "audit.messages-held";
    public static final String READ = "audit.read";
    public static final String RESTORED = "audit.restored";
    public static final String RESTORED_ELSEWHERE = "audit.restored-elsewhere";
    public static final String SEARCH_MENDED = "audit.search-mended";
    public static final String STEPS_RECORDED = "audit.steps-recorded";
    public static final String STOPPED_SUDDENLY = "audit.stopped-suddenly";

    /** The event that records the replacements for the erased {@code values} of an earlier {@code entry} in the same stream. */
    public static final String VALUE_ERASED = "audit.value-erased";

    public static final String VERIFIED = "audit.verified";
    public static final String WENT_LIVE = "audit.went-live";

    private LogAuditEvents() {}
}
