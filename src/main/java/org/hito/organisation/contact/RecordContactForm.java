package org.hito.organisation.contact;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The form that records a contact and their consent. */
record RecordContactForm(
        String name,
        @Nullable String position,
        String mail,
        @Nullable String phone,
        @Nullable String consentText,
        ContactPurpose purpose,
        ConsentWay obtained,
        LocalDate consentedOn,
        boolean consented) {

    ContactPerson person() {
        return new ContactPerson(name.strip(), position, mail.strip(), phone);
    }
}
