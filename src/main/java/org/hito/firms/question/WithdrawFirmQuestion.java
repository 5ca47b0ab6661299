package org.hito.firms.question;

import java.time.Clock;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/**
 * Withdraws a question that was sent to a firm. The mailed answer link stops working, or the team's task to phone the
 * firm ends.
 */
@CommandRoute(
        name = "withdraw-firm-question",
        summary = "Withdraw a question to a firm",
        page = "/initiatives/{id}/needs/questions/{question}/withdraw",
        api = "DELETE /api/initiatives/{id}/needs/questions/{question}",
        operation = "firmQuestion_withdraw",
        status = HttpStatus.NO_CONTENT,
        notice = "business.asked.withdrawn")
@Irreversible("confirm.disable-link")
@LocksInitiative
class WithdrawFirmQuestion
        implements ButtonCommand<WithdrawFirmQuestion.Reference, None>, SubjectLoader<WithdrawFirmQuestion.Reference> {

    private static final String NOT_FOUND = "problem.question-not-found";

    /** The question is loaded after the permission check, so that only the team learns whether it exists. */
    public record Reference(Initiative initiative, UUID question) {}

    private final FirmQuestionTable table;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final QuestionRetraction retraction;
    private final AuditLog auditLog;
    private final Clock clock;

    WithdrawFirmQuestion(
            FirmQuestionTable table,
            InitiativeAccess access,
            TeamAccess team,
            QuestionRetraction retraction,
            AuditLog auditLog,
            Clock clock) {
        this.table = table;
        this.access = access;
        this.team = team;
        this.retraction = retraction;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Override
    public Reference find(Target target) {
        return new Reference(
                access.visible(target.id("problem.initiative-not-found")), target.id("question", NOT_FOUND));
    }

    @Override
    public String page(Reference reference) {
        return "/initiatives/" + reference.initiative().id() + "/needs";
    }

    @Override
    public Permission permission(Reference reference) {
        return team.permission(reference.initiative());
    }

    @Override
    public None execute(Reference reference) {
        FirmQuestion question = table.find(reference.question())
                .filter(it -> it.initiative().equals(reference.initiative().id()))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
        if (!table.close(question.id(), clock.instant())) {
            throw new StateConflict("problem.question-closed");
        }
        retraction.retract(question);
        auditLog.record(AuditEntry.of(AuditStream.initiative(question.initiative()), FirmAuditEvents.QUESTION_WITHDRAWN)
                .with("question", question.id().toString())
                .with("firm", question.firm().name()));
        return None.NONE;
    }
}
