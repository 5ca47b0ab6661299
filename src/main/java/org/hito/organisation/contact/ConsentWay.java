package org.hito.organisation.contact;

/** How a contact person's consent to the use of their personal data was obtained. */
public enum ConsentWay {
    IN_WRITING,
    BY_MAIL,
    IN_PERSON
}
