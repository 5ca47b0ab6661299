package org.hito.organisation.contact;

import java.time.LocalDate;

/** The data protection consent stated for all contacts in an imported list: its purpose, and how and when it was obtained. */
public record ImportedConsent(ContactPurpose purpose, ConsentWay obtained, LocalDate consentedOn) {}
