package org.hito.publication.version;

/** The status of a version of a public page. */
public enum VersionStatus {
    /** The director can still change it. */
    PREPARED,
    /** Submitted for approval by another person. */
    TO_APPROVE,
    PUBLISHED,
    RETURNED,
    /** A later one is public. */
    REPLACED,
    WITHDRAWN;

    /** Whether it is being prepared or awaits approval. */
    public boolean open() {
        return this == PREPARED || this == TO_APPROVE;
    }
}
