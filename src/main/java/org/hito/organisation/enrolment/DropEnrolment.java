package org.hito.organisation.enrolment;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Withdraws a request, or lets an enrolled firm leave. Enrolments also end when their initiative is withdrawn or
 * rejected.
 */
@CommandRoute(
        name = "drop-enrolment",
        summary = "Withdraw an undecided request, or let an enrolled firm leave",
        page = "/enrolments/{id}/drop",
        operation = "enrolment_drop")
@Irreversible("confirm.drop-enrolment")
public class DropEnrolment implements InputCommand<Enrolment, ReasonRequest, None> {

    private final EnrolmentTable table;
    private final Enrolments enrolments;
    private final EnrolmentAuditWriter auditLog;
    private final Initiatives initiatives;
    private final Processes processes;
    private final CurrentUser currentUser;
    private final Clock clock;

    DropEnrolment(
            EnrolmentTable table,
            Enrolments enrolments,
            EnrolmentAuditWriter auditLog,
            Initiatives initiatives,
            Processes processes,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.enrolments = enrolments;
        this.auditLog = auditLog;
        this.initiatives = initiatives;
        this.processes = processes;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(Enrolment enrolment) {
        return enrolments.permission(enrolment.initiative());
    }

    @Override
    public Permission precondition(Enrolment enrolment) {
        return Permission.granted()
                .unless(!enrolment.living(), () -> new StateConflict("problem.enrolment-over"))
                .and(initiatives.status(enrolment.initiative()).workPermission());
    }

    @Override
    public None execute(Enrolment enrolment, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        end(enrolment, currentUser.person(), grounds);
        return None.NONE;
    }

    @Override
    public Redirect redirect(Enrolment before, None result, Redirect standard) {
        return standard.notice(before.open() ? "actor.enrolment.dropped" : "actor.enrolment.left");
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        dropAll(event.initiative());
    }

    /** Drops the enrolment of a firm that was merged into one that already participates or is proposed. */
    void merged(Enrolment enrolment) {
        drop(table.lock(enrolment.id()), currentUser.person(), null);
    }

    /** Ends the requests and enrolments of a firm that is being annulled. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void endAll(UUID firm, String grounds) {
        table.ofFirm(firm).stream()
                .filter(Enrolment::living)
                .forEach(it -> end(table.lock(it.id()), currentUser.person(), grounds));
    }

    private void dropAll(UUID initiative) {
        table.of(initiative).stream().filter(Enrolment::living).forEach(it -> end(table.lock(it.id()), null, null));
    }

    /** Also clears the firm's primary identity with an initiative that it leaves. */
    void end(Enrolment enrolment, @Nullable UUID by, @Nullable String grounds) {
        if (enrolment.open()) {
            drop(enrolment, by, grounds);
        } else {
            end(enrolment, EnrolmentStatus.LEFT, by, grounds);
        }
        table.forgetIdentity(enrolment.organisation(), enrolment.initiative());
    }

    private void drop(Enrolment enrolment, @Nullable UUID by, @Nullable String grounds) {
        end(enrolment, EnrolmentStatus.DROPPED, by, grounds);
        processes.sendMessage(
                "actor.enrolment-dropped",
                RequestEnrolment.PROCESS,
                enrolment.id().toString(),
                Map.of());
    }

    private void end(Enrolment enrolment, EnrolmentStatus how, @Nullable UUID by, @Nullable String grounds) {
        Instant now = clock.instant();
        table.end(enrolment.id(), how, by, now, grounds);
        auditLog.ended(enrolment, how, by, now, grounds);
    }
}
