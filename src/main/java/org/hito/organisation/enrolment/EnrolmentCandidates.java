package org.hito.organisation.enrolment;

import java.util.Optional;
import java.util.UUID;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds firms in the directory that could be proposed for an initiative. */
@Component
class EnrolmentCandidates {

    private final JdbcClient jdbc;
    private final Organisations organisations;

    EnrolmentCandidates(JdbcClient jdbc, Organisations organisations) {
        this.jdbc = jdbc;
        this.organisations = organisations;
    }

    /** The first firm by name that is legally constituted, has a chain link, and is neither proposed nor enrolled there. */
    public Optional<Organisation> first(UUID initiative) {
        return jdbc.sql("""
                        SELECT o.id FROM organisation o
                        WHERE o.merged_into IS NULL AND o.kind = 'FIRM' AND o.constituted AND o.tax_id IS NOT NULL AND o.municipality IS NOT NULL AND o.chain_links <> '{}'
                          AND NOT EXISTS (SELECT 1 FROM enrolment e
                            WHERE e.organisation = o.id AND e.initiative = ? AND e.status IN ('REQUESTED', 'ENROLLED', 'TO_DECIDE'))
                        ORDER BY o.name_key, o.id LIMIT 1
                        """).param(initiative).query(UUID.class).optional().map(organisations::get);
    }
}
