package org.hito.organisation.merge;

import java.util.UUID;
import org.hito.organisation.register.ContributionHistory;
import org.hito.organisation.register.ServiceHistory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Removes an organisation from an initiative's participants. Callers can first check whether it has records there, such
 * as contributions, that require it to stay.
 */
@Component
public class ParticipantRemoval {

    private final JdbcClient jdbc;
    private final ServiceHistory services;
    private final ContributionHistory contributions;

    ParticipantRemoval(JdbcClient jdbc, ServiceHistory services, ContributionHistory contributions) {
        this.jdbc = jdbc;
        this.services = services;
        this.contributions = contributions;
    }

    /** Whether it has a commitment, a contribution, a delivered or planned service, or an enrolment proposal there. */
    public boolean hasRecords(UUID initiative, UUID organisation) {
        return jdbc.sql(
                        """
                        SELECT EXISTS (SELECT 1 FROM actor_commitment c JOIN actor a ON a.id = c.actor
                            WHERE a.initiative = :initiative AND a.organisation = :organisation AND NOT c.dropped)
                          OR EXISTS (SELECT 1 FROM (%s) c WHERE initiative = :initiative AND organisation = :organisation)
                          OR EXISTS (SELECT 1 FROM (%s) d WHERE initiative = :initiative AND organisation = :organisation)
                          OR EXISTS (SELECT 1 FROM (%s) r WHERE initiative = :initiative AND organisation = :organisation)
                          OR EXISTS (SELECT 1 FROM enrolment WHERE initiative = :initiative AND organisation = :organisation AND proposed)
                        """
                                .formatted(
                                        contributions.contributionsQuery(),
                                        services.deliveriesQuery(),
                                        services.requestsQuery()))
                .param("initiative", initiative)
                .param("organisation", organisation)
                .query(Boolean.class)
                .single();
    }

    /**
     * Removes it from the participants, with its verdicts, so that the rules run again if it is named again. Dropped
     * commitments stay on record.
     */
    public boolean remove(UUID initiative, UUID organisation) {
        for (String rest : new String[] {
            "DELETE FROM enrolment WHERE initiative = :initiative AND organisation = :organisation",
            "DELETE FROM organisation_identity WHERE initiative = :initiative AND organisation = :organisation",
            """
            UPDATE actor_commitment SET actor = NULL WHERE actor IN (SELECT id FROM actor WHERE initiative = :initiative AND organisation = :organisation)
            """
        }) {
            jdbc.sql(rest)
                    .param("initiative", initiative)
                    .param("organisation", organisation)
                    .update();
        }
        return jdbc.sql("DELETE FROM actor WHERE initiative = ? AND organisation = ?")
                        .params(initiative, organisation)
                        .update()
                > 0;
    }
}
