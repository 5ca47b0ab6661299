package org.hito.firms.directory;

import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;

/** Lets the team change a firm's entry in the business directory on the firm's behalf. */
@CommandRoute(
        name = "edit-listing",
        summary = "Change a firm's listing, with its agreement",
        page = "/listings/{id}/edit",
        notice = "listing.published")
@CommandForm(title = "listing.edit")
class EditListing implements FormCommand<Listing, Listing>, Edit<Listing> {

    private final ListingTable table;
    private final TeamAccess team;

    EditListing(ListingTable table, TeamAccess team) {
        this.table = table;
        this.team = team;
    }

    @Override
    public Permission permission(Listing listing) {
        return team.permission(listing.initiative());
    }

    @Override
    public ChangeLog changes(Listing listing) {
        return ChangeLog.ofInitiative(listing.initiative(), FirmAuditEvents.LISTING_PUBLISHED)
                .about(listing.id());
    }

    @Override
    public FormPrefill prefill(Listing listing) {
        return FormPrefill.of(listing.formData());
    }

    @Override
    public Listing execute(Listing listing, FormInput input) {
        return table.publish(listing.initiative(), listing.organisation(), input.validate(ListingForm.class));
    }
}
