package org.hito.organisation.sheet;

/** What a column may hold besides a {@link Column}, whose constants the REST API has released and cannot extend. */
public enum DetailColumn {
    MAIN_ACTIVITY,
    OTHER_ACTIVITIES,
    CONTACT_NAME,
    CONTACT_SURNAME,
    CONTACT_POSITION,
    CONTACT_MAIL,
    CONTACT_PHONE,
    /** The person's answer to a form's question about their data. A row without a yes gives no contact. */
    CONTACT_CONSENT
}
