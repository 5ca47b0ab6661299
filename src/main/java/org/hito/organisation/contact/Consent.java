package org.hito.organisation.contact;

import java.time.LocalDate;

/** For what, how and when the people of an imported list agreed to the consent text. */
public record Consent(ContactPurpose purpose, ConsentWay obtained, LocalDate consentedOn) {}
