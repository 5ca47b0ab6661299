package org.hito.firms.directory;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.initiative.Team;
import org.hito.platform.CurrentActor;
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
    private final CurrentActor actor;

    WithdrawListing(ListingTable table, Team team, CurrentActor actor) {
        this.table = table;
        this.team = team;
        this.actor = actor;
    }

    @Override
    public Permission permission(Listing listing) {
        return Permission.granted()
                .unless(
                        !team.has(listing.initiative(), actor.person()),
                        () -> new NotAllowed("problem.team-members-only"));
    }

    @Override
    public Listing execute(Listing listing) {
        return table.withdraw(listing);
    }
}
