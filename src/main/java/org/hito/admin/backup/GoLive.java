package org.hito.admin.backup;

import org.hito.audit.MessageHold;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/**
 * An administrator confirms that an installation restored from a backup is now the live one. Until then it sends no
 * mail or other messages; afterwards it sends those that were waiting too.
 */
@CommandRoute(
        name = "go-live",
        summary = "Confirm that a restored copy is the live installation, so that it sends messages",
        page = "/backups/go-live",
        status = HttpStatus.NO_CONTENT,
        notice = "upkeep.hold.released",
        back = "/")
@Irreversible("confirm.go-live")
class GoLive implements ButtonCommand<None, None> {

    private final MessageHold hold;
    private final People people;

    GoLive(MessageHold hold, People people) {
        this.hold = hold;
        this.people = people;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR)
                .unless(!hold.isActive(), () -> StateConflict.harmless("problem.already-live"));
    }

    @Override
    public None execute(None none) {
        hold.release();
        return None.NONE;
    }
}
