package org.hito.firms.directory;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.Permission;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Adds a firm's offers and requests to the business directory on its behalf, and records how and when the firm agreed. */
@CommandRoute(
        name = "add-listing",
        summary = "List a firm in the directory, with its agreement",
        page = "/initiatives/{id}/directory/new",
        api = "POST /api/initiatives/{id}/directory",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/directory",
        notice = "listing.published")
@CommandForm(title = "listing.add")
public class AddListing implements FormCommand<Initiative, Listing> {

    private final ListingTable table;
    private final TeamAccess team;
    private final Participation participation;

    AddListing(ListingTable table, TeamAccess team, Participation participation) {
        this.table = table;
        this.team = team;
        this.participation = participation;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        Set<String> listed = PageOf.all(after -> table.search(initiative.id(), "", after, PageLimit.MAX))
                .map(it -> it.organisation().toString())
                .collect(Collectors.toSet());
        return new FormPrefill(
                null,
                Map.of(
                        "firms",
                        participation.options(initiative.id()).stream()
                                .filter(it -> !listed.contains(it.value()))
                                .toList()));
    }

    @Override
    public Listing execute(Initiative initiative, FormInput input) {
        ListingForm form = input.validate(ListingForm.class);
        return table.publish(initiative.id(), Objects.requireNonNull(form.firm()), form);
    }
}
