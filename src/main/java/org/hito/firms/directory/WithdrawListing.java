package org.hito.firms.directory;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;

/** Any team member withdraws a listing, also while the initiative is on hold: a firm may take back its agreement at any time. */
@CommandRoute(
        name = "withdraw-listing",
        summary = "Withdraw a firm's listing from the directory",
        page = "/listings/{id}/withdraw",
        notice = "listing.withdrawn")
@Irreversible("confirm.withdraw-listing")
public class WithdrawListing implements ButtonCommand<Listing, Listing> {

    private final ListingTable table;
    private final Team team;
    private final CurrentUser currentUser;

    WithdrawListing(ListingTable table, Team team, CurrentUser currentUser) {
        this.table = table;
        this.team = team;
        this.currentUser = currentUser;
    }

    @Override
    public Permission permission(Listing listing) {
        return Permission.granted()
                .unless(
                        !team.has(listing.initiative(), currentUser.person()),
                        () -> new NotAllowed("problem.team-members-only"));
    }

    @Override
    public Listing execute(Listing listing) {
        return table.withdraw(listing);
    }
}
