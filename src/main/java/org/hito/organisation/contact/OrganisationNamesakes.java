package org.hito.organisation.contact;

import org.hito.identity.erasure.NamesakeSource;
import org.springframework.stereotype.Component;

/** Protects the names of organisations and their contacts when a person with the same name is erased. */
@Component
class OrganisationNamesakes implements NamesakeSource {

    @Override
    public String query() {
        return """
                SELECT id, name, NULL AS mail, NULL AS phone FROM organisation
                UNION ALL SELECT contact, audit_readable(data) ->> 'name', audit_readable(data) ->> 'mail',
                  audit_readable(data) ->> 'phone' FROM actor_contact_value
                """;
    }
}
