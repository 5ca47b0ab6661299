package org.hito.identity.passkey;

import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.account.PersonId;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/** Removes all passkeys of a person who has lost their device. Another administrator must do it. */
@CommandRoute(
        name = "reset-passkeys",
        summary = "Remove all passkeys of a person",
        page = "/people/{id:uuid}/passkeys/remove",
        api = "DELETE /api/people/{id:uuid}/passkeys",
        operation = "passkey_takeAll",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.passkeys.taken")
@Irreversible("confirm.reset-passkeys")
class ResetPasskeys implements ButtonCommand<PersonId, None> {

    private final PasskeyTable table;
    private final People people;
    private final AuditLog auditLog;

    ResetPasskeys(PasskeyTable table, People people, AuditLog auditLog) {
        this.table = table;
        this.people = people;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(PersonId id) {
        return people.permission(Role.ADMINISTRATOR)
                .unless(people.current().id().equals(id.value()), () -> new NotAllowed("problem.passkeys-of-ones-own"));
    }

    @Override
    public None execute(PersonId id) {
        PersonView person = people.find(id.value()).orElseThrow(() -> new NotFound("problem.person-not-found"));
        if (table.of(person.id()).isEmpty()) {
            throw new StateConflict("problem.passkeys-none");
        }
        table.remove(person.id(), null);
        auditLog.record(Passkeys.entry(IdentityAuditEvents.PASSKEYS_TAKEN, person));
        return None.NONE;
    }
}
