package org.hito.organisation.contact;

import java.util.Map;
import org.hito.annulment.RecordSample;
import org.hito.finance.MoneyFixture;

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
    public Mistake prepare(MoneyFixture fixture) {
        String contacts = "/api/actors/" + fixture.firm("Telares") + "/contacts";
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
                fixture.today,
                "consented",
                true);
        return new Mistake(
                () -> fixture.submit(201, contacts, data).path("id").asString(),
                Map.of("name", "Odilia Brandt", "consented", true),
                null,
                "Otilia Brand",
                "Odilia Brandt");
    }
}
