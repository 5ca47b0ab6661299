package org.hito.organisation.sheet;

/**
 * The extra column types of an organisation spreadsheet: activity codes and contact details. Unlike a
 * {@link Column}, they fill no field of the form that registers an organisation.
 */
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
