package org.hito.results.base;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;

/** Withdraws a mercantile register extract that was uploaded by mistake. */
@CommandRoute(
        name = "withdraw-extract",
        summary = "Withdraw an extract of the mercantile register",
        page = "/extracts/{id}/withdraw",
        notice = "base.withdrawn")
@Irreversible("confirm.withdraw-extract")
class WithdrawExtract implements ButtonCommand<RegisterExtract, RegisterExtract> {

    private final ExtractTable table;
    private final TeamAccess team;

    WithdrawExtract(ExtractTable table, TeamAccess team) {
        this.table = table;
        this.team = team;
    }

    @Override
    public Permission permission(RegisterExtract extract) {
        return team.permission(extract.initiative());
    }

    @Override
    public RegisterExtract execute(RegisterExtract extract) {
        return table.withdraw(extract);
    }
}
