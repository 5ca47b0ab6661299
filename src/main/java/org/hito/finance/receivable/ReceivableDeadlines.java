package org.hito.finance.receivable;

import org.hito.workflow.deadline.DeadlineSource;
import org.springframework.stereotype.Component;

/** Supplies the due dates of the charges that firms still have to pay for services. */
@Component
class ReceivableDeadlines implements DeadlineSource {

    @Override
    public String kind() {
        return "PAYMENT";
    }

    @Override
    public String rows() {
        return """
                SELECT p.delivery AS id, p.due AS day, p.initiative, '/charges/' || p.delivery AS path,
                  (SELECT o.name || ': ' || c.service_name FROM finance_charge c
                   JOIN organisation_view o ON o.id = c.organisation WHERE c.id = p.delivery) AS title
                FROM service_charge_due p
                """;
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
