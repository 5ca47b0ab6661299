package org.hito.finance.contribution;

import org.hito.initiative.lookup.InitiativeProjects;
import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/**
 * Supplies, as deadlines, the due dates of pledged contributions that have not been received in full. Only the
 * initiative's team and auditors see them.
 */
@Component
class PledgeDeadlines implements DeadlineSource {

    private final InitiativeProjects projects;

    PledgeDeadlines(InitiativeProjects projects) {
        this.projects = projects;
    }

    @Override
    public String kind() {
        return "PLEDGE";
    }

    @Override
    public String rows() {
        return """
                SELECT p.contribution AS id, p.due AS day, p.initiative, '/contributions/' || p.contribution AS path,
                  (SELECT concat_ws(': ', o.name, nullif(c.purpose, '')) FROM contribution c JOIN organisation_view o ON o.id = c.organisation
                   WHERE c.id = p.contribution) AS title
                FROM contribution_due p
                WHERE (SELECT %s FROM contribution c WHERE c.id = p.contribution) IS NOT TRUE
                """.formatted(projects.endedCondition("c.project"));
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
