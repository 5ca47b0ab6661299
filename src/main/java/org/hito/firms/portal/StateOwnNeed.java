package org.hito.firms.portal;

import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.need.Need;
import org.hito.firms.need.RecordNeed;
import org.hito.firms.need.RecordNeedForm;
import org.hito.identity.OpenToFirms;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Lets a signed-in person of a firm state what the firm needs. */
@OpenToFirms
@CommandRoute(
        name = RecordNeed.FORM,
        summary = "State what the user's own firm needs, with the fields what and area of the form record-need",
        page = "/firm/initiatives/{id}/needs",
        operation = "ownFirm_need",
        status = HttpStatus.CREATED,
        customPage = true)
@CommandForm(title = "business.own.need")
@LocksInitiative
public class StateOwnNeed implements FormCommand<Initiative, Need>, SubjectLoader<Initiative> {

    private final OwnFirm firm;
    private final RecordNeed needs;

    StateOwnNeed(OwnFirm firm, RecordNeed needs) {
        this.firm = firm;
        this.needs = needs;
    }

    @Override
    public Initiative find(Target target) {
        return firm.initiative(target.id("problem.initiative-not-found"));
    }

    @Override
    public String page(Initiative initiative) {
        return "/firm";
    }

    /** A firm finds only the initiatives in which it may state a need. */
    @Override
    public Permission permission(Initiative initiative) {
        return Permission.granted();
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return RecordNeed.OF_ITSELF;
    }

    @Override
    public Need execute(Initiative initiative, FormInput input) {
        return needs.keep(initiative.id(), firm.id(), input.validate(RecordNeedForm.class));
    }
}
