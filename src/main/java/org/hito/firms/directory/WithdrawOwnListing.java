package org.hito.firms.directory;

import java.util.Objects;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.firms.directory.FirmAccountDirectory.Participant;
import org.hito.identity.OpenToFirms;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Lets a signed-in firm withdraw its own entry from the business directory, also while the initiative is on hold. */
@OpenToFirms
@CommandRoute(
        name = "withdraw-own-listing",
        summary = "Withdraw your own firm's listing",
        page = "/firm/initiatives/{id}/listing/withdraw",
        notice = "listing.withdrawn")
@Irreversible("confirm.withdraw-listing")
class WithdrawOwnListing implements ButtonCommand<Participant, Listing> {

    private final ListingTable table;

    WithdrawOwnListing(ListingTable table) {
        this.table = table;
    }

    @Override
    public Permission permission(Participant own) {
        return Permission.granted().unless(!own.isListed(), () -> new StateConflict(Listings.NOT_FOUND));
    }

    @Override
    public Listing execute(Participant own) {
        return table.withdraw(Objects.requireNonNull(own.listing()));
    }
}
