package org.hito.creation.direction;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.initiative.Initiatives;
import org.hito.initiative.team.DirectorHandover;
import org.hito.platform.Permission;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.springframework.core.annotation.Order;

/** Ends the term of an acting director, on request or because its last day has passed. */
@Order(2)
@CommandRoute(
        name = "end-stand-in",
        summary = "End the term of the acting director early",
        page = "/initiatives/{id}/direction/end",
        operation = "direction_end",
        may = "end-stand-in")
@Irreversible("confirm.end-stand-in")
class EndActingDirector implements InputCommand<DirectedInitiative, ReasonRequest, DirectedInitiative> {

    private final DirectorChangeAccess directorChangeAccess;
    private final HandOverInitiative handOverInitiative;
    private final DirectorHandover handover;
    private final Initiatives initiatives;
    private final JobItems items;

    EndActingDirector(
            DirectorChangeAccess directorChangeAccess,
            HandOverInitiative handOverInitiative,
            DirectorHandover handover,
            Initiatives initiatives,
            JobItems items) {
        this.directorChangeAccess = directorChangeAccess;
        this.handOverInitiative = handOverInitiative;
        this.handover = handover;
        this.initiatives = initiatives;
        this.items = items;
    }

    @Override
    public Permission permission(DirectedInitiative subject) {
        return directorChangeAccess.permissionToEnd(subject.initiative());
    }

    @Override
    public DirectedInitiative execute(DirectedInitiative subject, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        handOverInitiative.returnToDirector(subject.initiative(), grounds);
        return directorChangeAccess.changed(subject.initiative());
    }

    @Override
    public Redirect redirect(DirectedInitiative subject, DirectedInitiative changed, Redirect standard) {
        return directorChangeAccess.redirect(changed, standard).notice("creation.direction.ended", "good");
    }

    /** Ends all expired terms, each in its own transaction. */
    public void endExpired() {
        items.forEach("acting-directors", handover.withExpiredActingDirector(), JobItem::ofInitiative, id -> {
            if (handover.withExpiredActingDirector().contains(id)) {
                handOverInitiative.returnToDirector(initiatives.get(id), null);
            }
        });
    }
}
