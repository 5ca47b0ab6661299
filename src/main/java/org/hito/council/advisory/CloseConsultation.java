package org.hito.council.advisory;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Ends a consultation of an advisory council, and records which advisers did not answer. The process does so when all
 * have answered or the deadline has passed, and the director may do it earlier.
 */
@CommandRoute(
        name = "close-consultation",
        summary = "Close a consultation before all advisers have answered",
        page = "/opinions/{id}/close",
        operation = "opinion_close",
        optionalBody = true,
        may = "close",
        notice = "council.opinion.close.done")
@Irreversible("confirm.close-consultation")
public class CloseConsultation implements InputCommand<OpinionContext, ReasonRequest, None> {

    public static final String PROCESS = "advisory-opinion";

    private final OpinionTable table;
    private final OpinionAuditWriter auditLog;
    private final InitiativeAccess access;
    private final Processes processes;
    private final CurrentUser currentUser;
    private final Clock clock;

    CloseConsultation(
            OpinionTable table,
            OpinionAuditWriter auditLog,
            InitiativeAccess access,
            Processes processes,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.access = access;
        this.processes = processes;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(OpinionContext context) {
        UUID initiative = context.request().initiative();
        return Permission.granted()
                .unless(
                        !context.reader().directed().contains(initiative),
                        () -> access.missingRoleError(initiative, TeamRole.DIRECTOR));
    }

    @Override
    public Permission precondition(OpinionContext context) {
        return context.reader().whileOpen(context.request(), Permission.granted());
    }

    @Override
    public None execute(OpinionContext context, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        OpinionRequest request = context.request();
        end(request, ConsultationEnd.DIRECTOR, currentUser.person(), grounds);
        processes.sendMessage(
                "council.consultation-closed", PROCESS, request.id().toString(), Map.of());
        return None.NONE;
    }

    /** Closes the consultation if it is still open. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byProcess(UUID id) {
        OpinionRequest request = table.lock(id);
        if (request.open()) {
            end(request, request.allAnswered() ? ConsultationEnd.ALL_ANSWERED : ConsultationEnd.DEADLINE, null, null);
        }
    }

    /** Ends the consultation, if it is still open, because its subject has ended. The caller ends the process. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void withdraw(UUID id) {
        OpinionRequest request = table.lock(id);
        if (request.open()) {
            end(request, ConsultationEnd.WITHDRAWN, null, null);
        }
    }

    void end(OpinionRequest request, ConsultationEnd how, @Nullable UUID by, @Nullable String grounds) {
        OpinionRequest.End end = new OpinionRequest.End(clock.instant(), how, by, grounds);
        table.end(request.id(), end);
        auditLog.closed(request, end);
    }
}
