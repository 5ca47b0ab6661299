package org.hito.publication;

/** The permanent names of this module's audit events. */
public final class PublicationAuditEvents {

    public static final String COMMUNITY_NAMED = "publication.community-named";
    public static final String COMMUNITY_REMOVED = "publication.community-removed";
    public static final String RETURNED = "publication.returned";

    private PublicationAuditEvents() {}
}
