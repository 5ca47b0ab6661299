package org.hito.modelling.auditevent;

/** The permanent names of this module's audit events. */
public final class ModellingAuditEvents {

    public static final String INITIATIVE_MIGRATED = "initiative.migrated";

    public static final String MODEL_MIGRATION_REHEARSED = "model.migration-rehearsed";
    public static final String MODEL_MIGRATION_STARTED = "model.migration-started";
    public static final String MODEL_RELEASE_ACTIVATED = "model.release-activated";
    public static final String MODEL_RELEASE_ACTIVATED_AT_START = "model.release-activated-at-start";
    public static final String MODEL_RELEASE_ACTIVATED_WITHOUT_VOTE = "model.release-activated-without-vote";
    public static final String MODEL_RELEASE_APPROVED = "model.release-approved";
    public static final String MODEL_RELEASE_DEPLOYED = "model.release-deployed";
    public static final String MODEL_RELEASE_DISCARDED = "model.release-discarded";
    public static final String MODEL_RELEASE_DRAFTED = "model.release-drafted";
    public static final String MODEL_RELEASE_EDITED = "model.release-edited";
    public static final String MODEL_RELEASE_REJECTED = "model.release-rejected";
    public static final String MODEL_RELEASE_RETURNED = "model.release-returned";
    public static final String MODEL_RELEASE_SUBMITTED = "model.release-submitted";
    public static final String MODEL_RELEASE_SUPERSEDED = "model.release-superseded";
    public static final String MODEL_RELEASE_WITHDRAWN = "model.release-withdrawn";

    private ModellingAuditEvents() {}
}
