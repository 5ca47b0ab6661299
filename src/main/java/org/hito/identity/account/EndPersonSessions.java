package org.hito.identity.account;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.springframework.http.HttpStatus;

/** Signs a person out of all browsers. */
@CommandRoute(
        name = "end-person-sessions",
        summary = "End all sessions of a person",
        page = "/people/{id:uuid}/sessions/end",
        api = "DELETE /api/people/{id:uuid}/sessions",
        operation = "people_endSessions",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.person.sessions-ended")
@Irreversible("confirm.end-sessions")
class EndPersonSessions implements ButtonCommand<PersonId, None> {

    private final PersonRepository accounts;
    private final OpenSessions sessions;
    private final People people;
    private final AuditLog auditLog;

    EndPersonSessions(PersonRepository accounts, OpenSessions sessions, People people, AuditLog auditLog) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.people = people;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(PersonId id) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(PersonId id) {
        Person person = accounts.findById(id.value()).orElseThrow(() -> new NotFound("problem.person-not-found"));
        auditLog.record(PeopleRegister.entry(IdentityAuditEvents.SESSIONS_ENDED, person)
                .with("sessions", sessions.endAll(person.username)));
        return None.NONE;
    }
}
