package org.hito.admin;

/** The permanent names of this module's audit events. */
public final class AdminAuditEvents {

    public static final String COMMUNITY_EXPORT_PREPARED = "community.export-prepared";
    public static final String COMMUNITY_EXPORTED = "community.exported";

    static final String ALARMS_HAD_BEEN_PUT_AWAY = "upkeep.alarms-had-been-put-away";
    static final String ALARMS_PUT_AWAY = "upkeep.alarms-put-away";
    static final String DUPLICATE_STEP_REMOVED = "upkeep.duplicate-step-removed";
    static final String UPKEEP_RETRIED = "upkeep.retried";
    static final String STEP_REASSIGNED = "upkeep.step-reassigned";
    static final String STEP_SKIPPED = "upkeep.step-skipped";

    private AdminAuditEvents() {}
}
