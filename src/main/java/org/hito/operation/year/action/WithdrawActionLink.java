package org.hito.operation.year.action;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Disables the secret link at which the owner of an annual plan's action reports progress without signing in. */
@CommandRoute(
        name = "withdraw-action-link",
        summary = "Withdraw the link of an action's owner",
        page = "/initiatives/{id}/years/{year:int}/actions/{action}/link/withdraw",
        api = "DELETE /api/initiatives/{id}/years/{year:number}/actions/{action}/link",
        operation = "actionLink_withdraw",
        status = HttpStatus.NO_CONTENT,
        notice = "operation.link.withdrawn")
@Irreversible("confirm.disable-link")
class WithdrawActionLink implements ButtonCommand<PlannedAction, None> {

    private final ActionAccess access;
    private final ActionLinks links;

    WithdrawActionLink(ActionAccess access, ActionLinks links) {
        this.access = access;
        this.links = links;
    }

    @Override
    public Permission permission(PlannedAction subject) {
        return access.permission(subject.year());
    }

    @Override
    public None execute(PlannedAction subject) {
        links.withdraw(subject);
        return None.NONE;
    }
}
