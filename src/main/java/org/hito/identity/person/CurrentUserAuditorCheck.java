package org.hito.identity.person;

import org.hito.audit.record.CurrentReader;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.springframework.stereotype.Component;

/** Tells the audit module whether the signed-in user is an auditor. */
@Component
class CurrentUserAuditorCheck implements CurrentReader {

    private final People people;

    CurrentUserAuditorCheck(People people) {
        this.people = people;
    }

    @Override
    public boolean isAuditor() {
        return people.current().has(Role.AUDITOR);
    }
}
