package org.hito.organisation.contact;

import java.util.List;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the contact persons of organisations. */
@Component
class ContactRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("contact", "actor_contact")
                .notCompared("contacts", "Personal data must be erasable, so the log holds only a hash.")
                .events(
                        "actor.consent-taken-back",
                        "actor.consent-withdrawn",
                        "actor.contact-erased",
                        "actor.contact-recorded",
                        "actor.earlier-contacts-erased")
                .events(ReadRule.TEAM, NewsSubscribers.EXPORTED)
                .amendable(CorrectableContacts.TYPE, CorrectableContacts.CORRECTED, CorrectableContacts.ANNULLED)
                .referencesOrganisation("organisation")
                .address("/contacts/{id}")
                .titledByNameOf("organisation", "organisation"));
    }
}
