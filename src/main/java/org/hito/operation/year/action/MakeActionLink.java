package org.hito.operation.year.action;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.platform.Permission;
import org.hito.platform.Secret;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Creates the secret link at which the owner of an annual plan's action reports progress without signing in. It
 * replaces any earlier link.
 */
@CommandRoute(
        name = "make-action-link",
        summary = "Create the link for an action's owner, replacing the earlier one",
        page = "/initiatives/{id}/years/{year:int}/actions/{action}/link",
        api = "POST /api/initiatives/{id}/years/{year:number}/actions/{action}/link",
        operation = "actionLink_make",
        status = HttpStatus.CREATED)
class MakeActionLink implements ButtonCommand<PlannedAction, MakeActionLink.MadeLink> {

    /** @param address shown only this once */
    public record MadeLink(@Secret String address) {}

    private final ActionAccess access;
    private final ActionLinks links;

    MakeActionLink(ActionAccess access, ActionLinks links) {
        this.access = access;
        this.links = links;
    }

    @Override
    public Permission permission(PlannedAction subject) {
        return access.permission(subject.year());
    }

    @Override
    public MadeLink execute(PlannedAction subject) {
        return new MadeLink(ServletUriComponentsBuilder.fromCurrentContextPath()
                .path("/progress/{secret}")
                .buildAndExpand(links.make(subject))
                .toUriString());
    }

    @Override
    public Redirect redirect(PlannedAction subject, MadeLink link, Redirect standard) {
        return standard.with("made", link.address());
    }
}
