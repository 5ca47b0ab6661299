package org.hito.finance.contribution;

import org.hito.annulment.Annulments;
import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/** Supplies the days on which funders decide on open applications. Only the initiative's team and auditors see them. */
@Component
record ApplicationDeadlines(InitiativeProjects projects) implements DeadlineSource {

    @Override
    public String kind() {
        return "APPLICATION";
    }

    @Override
    public String rows() {
        return """
                SELECT c.id, c.decision_due AS day, c.initiative, '/contributions/' || c.id AS path,
                  (SELECT concat_ws(': ', o.name, nullif(c.purpose, '')) FROM organisation_view o WHERE o.id = c.organisation) AS title
                FROM contribution c WHERE c.application = 'OPEN' AND c.withdrawn_at IS NULL AND %s AND (%s) IS NOT TRUE
                """.formatted(Annulments.notAnnulled(Contribution.TYPE, "c.id"), projects.endedCondition("c.project"));
    }

    @Override
    public String readers() {
        return TEAM_AND_AUDITORS;
    }

    @Override
    public String owners() {
        return DIRECTOR_AND_PROFESSIONAL;
    }
}
