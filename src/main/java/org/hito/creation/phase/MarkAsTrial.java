package org.hito.creation.phase;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Exclusion;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;

/** The director marks an initiative as a trial. It is closed and leaves the reports, and its council is notified. */
@CommandRoute(
        name = "mark-as-trial",
        summary = "Close an initiative that was only a trial, and remove it from reports",
        page = "/initiatives/{id}/trial",
        operation = "initiative_markAsTrial",
        notice = "initiative.trial.done")
@Irreversible("confirm.mark-as-trial")
class MarkAsTrial implements InputCommand<Initiative, ReasonRequest, None> {

    private final InitiativeExcluder initiativeExcluder;
    private final InitiativeAccess access;
    private final InAppNotifications inAppNotifications;

    MarkAsTrial(InitiativeExcluder initiativeExcluder, InitiativeAccess access, InAppNotifications inAppNotifications) {
        this.initiativeExcluder = initiativeExcluder;
        this.access = access;
        this.inAppNotifications = inAppNotifications;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR);
    }

    @Override
    public Permission precondition(Initiative initiative) {
        Exclusion exclusion = initiative.exclusion();
        return Permission.granted()
                .unless(exclusion != null, () -> new StateConflict("problem.initiative-excluded." + exclusion));
    }

    @Override
    public None execute(Initiative subject, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Initiative initiative = initiativeExcluder.lock(subject.id());
        precondition(initiative).require();
        initiativeExcluder.markAsTrial(initiative.id(), grounds);
        UUID council = initiative.body();
        if (council != null) {
            inAppNotifications.put(
                    List.of(InAppNotifications.key("chair", council), InAppNotifications.key("member", council)),
                    CreationAuditEvents.MARKED_AS_TRIAL,
                    Map.of("name", initiative.name()),
                    initiative.id());
        }
        return None.NONE;
    }
}
