package org.hito.organisation.contact;

/** The purposes for which a person may be contacted. */
public enum ContactPurpose {
    PARTICIPATION,
    SERVICES,
    NEWS
}
