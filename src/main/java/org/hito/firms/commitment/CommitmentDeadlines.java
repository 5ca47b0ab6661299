package org.hito.firms.commitment;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/** Supplies the end dates of organisations' commitments as deadlines, so that the director can renew them. */
@Component
class CommitmentDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "COMMITMENT";
    }

    @Override
    public String rows() {
        return """
                SELECT c.id, c.until AS day, a.name AS title, c.initiative, '/initiatives/' || c.initiative || '/commitments' AS path
                FROM actor_commitment_view c JOIN actor_view a ON a.id = c.actor WHERE NOT c.dropped
                """;
    }

    @Override
    public String readers() {
        return READERS;
    }

    @Override
    public String owners() {
        return DIRECTOR;
    }

    @Override
    public boolean expires() {
        return true;
    }
}
