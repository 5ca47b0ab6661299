package org.hito.firms.directory;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;

/**
 * Lets any team member withdraw a firm's entry from the business directory. This works even while the initiative is on
 * hold, because a firm may take back its consent at any time.
 */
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
