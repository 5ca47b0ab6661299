package org.hito.firms.service;

import java.time.Clock;
import java.time.Instant;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Removes a service from the catalogue. Its deliveries stay on record. */
@CommandRoute(
        name = "retire-service",
        summary = "Remove a service from the catalogue, with reasons",
        page = "/services/{id}/retire",
        operation = "service_retire",
        notice = "delivery.retired")
@Irreversible("confirm.retire-service")
class RetireService implements InputCommand<ClusterService, ReasonRequest, None> {

    private final ServiceTable table;
    private final TeamAccess team;
    private final ServiceAuditWriter auditLog;
    private final Clock clock;

    RetireService(ServiceTable table, TeamAccess team, ServiceAuditWriter auditLog, Clock clock) {
        this.table = table;
        this.team = team;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Override
    public Permission permission(ClusterService service) {
        return team.permission(service.initiative());
    }

    @Override
    public Permission precondition(ClusterService service) {
        return Permission.granted()
                .unless(!service.offered(), () -> new StateConflict("problem.service-retired", service.name()));
    }

    @Override
    public None execute(ClusterService service, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Instant now = clock.instant();
        table.retire(service.id(), now);
        auditLog.retired(service, grounds, now);
        return None.NONE;
    }
}
