package org.hito.organisation.contact;

import java.time.LocalDate;

/** A consent to the use of personal data: its purpose, and how and when it was obtained. */
public record GivenConsent(ContactPurpose purpose, ConsentWay obtained, LocalDate consentedOn) {}
