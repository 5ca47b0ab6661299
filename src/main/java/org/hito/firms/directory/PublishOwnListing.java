package org.hito.firms.directory;

import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.firms.directory.FirmAccountDirectory.Participant;
import org.hito.identity.OpenToFirms;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.ui.Model;

/** Lets a signed-in firm publish or change its own entry in the business directory. */
@OpenToFirms
@CommandRoute(
        name = "publish-own-listing",
        summary = "Publish or change your own firm's listing, with the fields offers, seeks, website and agreed",
        page = "/firm/initiatives/{id}/listing",
        notice = "listing.published")
@CommandForm(title = "listing.own")
public class PublishOwnListing implements FormCommand<Participant, Listing>, Edit<Participant> {

    private final ListingTable table;

    PublishOwnListing(ListingTable table) {
        this.table = table;
    }

    @Override
    public Permission permission(Participant own) {
        return own.initiative().status().workPermission();
    }

    @Override
    public FormPrefill prefill(Participant own) {
        return own.listing() == null
                ? FormPrefill.NONE
                : FormPrefill.of(own.listing().formData());
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Participant own, Model model) {
        return standard.keepingDraftsAt(standard.path() + "/draft");
    }

    @Override
    public Listing execute(Participant own, FormInput input) {
        return table.publish(own.initiative().id(), own.firm(), input.validate(ListingForm.class));
    }
}
