package org.hito.organisation.correction;

import java.util.Optional;
import java.util.UUID;
import org.hito.organisation.merge.ParticipantRemoval;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Removes an organisation from an initiative's participants if it was listed only because of a pledged contribution
 * that was entered by mistake.
 */
@Component
public class MistakenContributorRemoval {

    private final JdbcClient jdbc;
    private final ParticipantRemoval participantRemoval;

    MistakenContributorRemoval(JdbcClient jdbc, ParticipantRemoval participantRemoval) {
        this.jdbc = jdbc;
        this.participantRemoval = participantRemoval;
    }

    /** Does nothing if the organisation takes part, or another record of the initiative refers to it. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void remove(UUID initiative, UUID organisation, String grounds) {
        Optional<String> name = jdbc.sql(
                        "SELECT name FROM actor WHERE initiative = ? AND organisation = ? AND NOT joined LIMIT 1 FOR UPDATE")
                .params(initiative, organisation)
                .query(String.class)
                .optional();
        if (name.isPresent() && !participantRemoval.hasAnyPart(initiative, organisation)) {
            participantRemoval.leave(initiative, organisation, grounds);
        }
    }
}
