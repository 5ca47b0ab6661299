package org.hito.initiative;

/** The permanent names of this module's audit events. */
public final class InitiativeAuditEvents {

    public static final String DOCUMENT_WITHDRAWN = "document.withdrawn";

    public static final String STAND_IN_NAMED = "initiative.stand-in-named";
    public static final String STAND_IN_OVER = "initiative.stand-in-over";
    public static final String SUCCEEDED = "initiative.succeeded";
    public static final String TEAM_JOINED = "initiative.team-joined";
    public static final String TEAM_LEFT = "initiative.team-left";

    private InitiativeAuditEvents() {}
}
