package org.hito.organisation.register;

import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.Redirect;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;

/** Adds an organisation to the community's register. */
@Order(1)
@CommandRoute(
        name = "register-actor",
        summary = "Add an organisation to the register",
        page = "/actors/new",
        api = "POST /api/actors",
        operation = "actor_register",
        status = HttpStatus.CREATED,
        notice = "actor.registered",
        back = "/actors")
@CommandForm(
        title = "actor.register.add",
        lead = "actor.register.add.lead",
        button = "actor.register.do",
        backLabel = "actor.register.title",
        branching = true)
public class RegisterOrganisation implements FormCommand<None, Organisation> {

    private final Organisations organisations;
    private final OrganisationForm form;

    RegisterOrganisation(Organisations organisations, OrganisationForm form) {
        this.organisations = organisations;
        this.form = form;
    }

    @Override
    public Permission permission(None none) {
        return organisations.permission();
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, None none, Model model) {
        return form.warnOfSimilar(standard, organisations::similar);
    }

    @Override
    public Organisation execute(None none, FormInput input) {
        return organisations.add(form.validate(input, UUID.randomUUID(), organisations::similar));
    }

    @Override
    public Redirect redirect(None none, Organisation organisation, Redirect standard) {
        return standard.to(organisations.page(organisation));
    }

    @Override
    public String location(Organisation organisation) {
        return "/api" + organisations.page(organisation);
    }
}
