package org.hito.firms.service;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.list.SelectableInitiatives;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;

/** Adds a service of an initiative to the catalogue. */
@CommandRoute(
        name = "register-service",
        summary = "Add a service to the catalogue",
        page = "/initiatives/{id}/services/new",
        api = "POST /api/services",
        operation = "service_register",
        status = HttpStatus.CREATED,
        notice = "delivery.registered",
        back = "/initiatives/{id}/services")
@CommandForm(
        title = "delivery.register",
        lead = "delivery.register.lead",
        branching = true,
        subjectField = "initiative")
public class RegisterService implements FormCommand<SelectableInitiatives, ClusterService> {

    private final TeamAccess access;
    private final ServiceTable table;
    private final ServiceAuditWriter auditLog;
    private final Clock clock;
    private final JsonMapper json;

    RegisterService(TeamAccess access, ServiceTable table, ServiceAuditWriter auditLog, Clock clock, JsonMapper json) {
        this.access = access;
        this.table = table;
        this.auditLog = auditLog;
        this.clock = clock;
        this.json = json;
    }

    @Override
    public Permission permission(SelectableInitiatives initiatives) {
        return access.permission(initiatives.first());
    }

    @Override
    public FormPrefill prefill(SelectableInitiatives initiatives) {
        return new FormPrefill(
                json.createObjectNode()
                        .put("initiative", initiatives.first().id().toString()),
                Map.of("initiatives", initiatives.options()));
    }

    @Override
    public ClusterService execute(SelectableInitiatives initiatives, FormInput input) {
        RegisterServiceForm form = input.validate(RegisterServiceForm.class);
        UUID id = UUID.randomUUID();
        table.add(
                id,
                UUID.fromString(form.initiative()),
                form.name().strip(),
                form.line(),
                form.charging(),
                form.price(),
                form.currency(),
                form.description().strip(),
                clock.instant());
        ClusterService made = table.find(id).orElseThrow();
        auditLog.registered(made);
        return made;
    }

    @Override
    public Redirect redirect(SelectableInitiatives initiatives, ClusterService service, Redirect standard) {
        return standard.to("/services/" + service.id());
    }

    @Override
    public String location(ClusterService service) {
        return "/api/services/" + service.id();
    }
}
