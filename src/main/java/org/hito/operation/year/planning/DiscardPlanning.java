package org.hito.operation.year.planning;

import java.time.Clock;
import java.util.List;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.YearModel;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.document.YearDocuments;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;

/** Ends the planning of a year that was opened ahead and not submitted. The year begins again when this one ends, or when it is opened again. */
@CommandRoute(
        name = "discard-planning",
        summary = "Discard the planning of next year before its plan is submitted",
        page = "/initiatives/{id}/years/{year:int}/discard",
        api = "POST /api/initiatives/{id}/years/{year:number}/discard",
        errors = CommandRoute.Errors.ALL,
        back = "/initiatives/{id}/years",
        notice = "operation.ahead.discarded")
@Irreversible("confirm.discard-planning")
public class DiscardPlanning implements ButtonCommand<OperatingYear, None> {

    private final OperatingYearRepository years;
    private final YearDocuments documents;
    private final TeamAccess team;
    private final Processes processes;
    private final AuditLog auditLog;
    private final Clock clock;

    DiscardPlanning(
            OperatingYearRepository years,
            YearDocuments documents,
            TeamAccess team,
            Processes processes,
            AuditLog auditLog,
            Clock clock) {
        this.years = years;
        this.documents = documents;
        this.team = team;
        this.processes = processes;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Override
    public Permission permission(OperatingYear year) {
        return team.permission(year.initiative());
    }

    @Override
    public Permission precondition(OperatingYear year) {
        return Permission.granted()
                .unless(
                        year.status() != YearStatus.PLANNING,
                        () -> new StateConflict("problem.year-is." + year.status(), String.valueOf(year.number())))
                .unless(
                        !years.isAhead(year) || !documents.of(year.id()).isEmpty(),
                        () -> new StateConflict("problem.year-not-discardable"));
    }

    @Override
    public None execute(OperatingYear year) {
        auditLog.record(YearAuditWriter.withState(
                years.change(year.id(), it -> it.closed(clock.instant())), OperationAuditEvents.YEAR_DISCARDED));
        processes.end(YearModel.ID, List.of(year.id().toString()));
        return None.NONE;
    }
}
