package org.hito.organisation.contact;

import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyScene;

/**
 * Test data for correcting and annulling records: a contact person with the wrong name. Pages for a past date do not
 * show contacts.
 */
class ContactSample implements RecordSample {

    @Override
    public String type() {
        return "contact";
    }

    @Override
    public Mistake prepare(MoneyScene scene) {
        String contacts = "/api/actors/" + scene.firm("Telares") + "/contacts";
        Map<String, Object> data = Map.of(
                "name",
                "Otilia Brand",
                "mail",
                "otilia@ejemplo.org",
                "purpose",
                "SERVICES",
                "obtained",
                "IN_WRITING",
                "consentedOn",
                scene.today,
                "consented",
                true);
        return new Mistake(
                () -> scene.submit(201, contacts, data).path("id").asString(),
                Map.of("name", "Odilia Brandt", "consented", true),
                null,
                "Otilia Brand",
                "Odilia Brandt");
    }
}
