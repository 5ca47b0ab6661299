package org.hito.council.question;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.round.RoundAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;

/**
 * The command with which an initiative's director answers a council member's question before a vote. The answer cannot
 * be changed, so that all members vote with the same information.
 */
@CommandRoute(
        name = "answer-question",
        summary = "Answer a member's question",
        page = "/rounds/{id}/questions/{question}/answer",
        operation = "question_answer",
        optionalBody = true,
        may = "answer",
        notice = "council.question.answered")
@LocksInitiative(RoundAccess.INITIATIVE)
class AnswerQuestion
        implements InputCommand<QuestionContext, QuestionTextRequest, QuestionContext>,
                SubjectLoader<QuestionContext>,
                ApiView<QuestionContext, List<QuestionsOfItem.AskedQuestion>> {

    private final QuestionTable table;
    private final RoundAccess access;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final Clock clock;
    private final QuestionsOfItem questions;

    AnswerQuestion(
            QuestionTable table,
            RoundAccess access,
            Initiatives initiatives,
            CurrentUser currentUser,
            AuditLog auditLog,
            Clock clock,
            QuestionsOfItem questions) {
        this.table = table;
        this.access = access;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.clock = clock;
        this.questions = questions;
    }

    /** Only this command loads a single question, so it is always locked. */
    @Override
    public QuestionContext find(Target target) {
        UUID round = access.visible(Ids.of(target.text("id"))).id();
        MemberQuestion question = table.lock(Ids.of(target.text("question")))
                .orElseThrow(() -> new NotFound("problem.question-not-found"));
        return new QuestionContext(round, access.item(question.item()), question);
    }

    @Override
    public String page(QuestionContext context) {
        return "/rounds/" + context.round();
    }

    @Override
    public Permission permission(QuestionContext context) {
        UUID initiative = context.item().initiative();
        boolean directs = initiative != null
                && currentUser.person().equals(initiatives.get(initiative).director());
        return Permission.granted().unless(!directs, () -> new NotAllowed("problem.director-answers"));
    }

    @Override
    public Permission precondition(QuestionContext context) {
        return Permission.granted()
                .unless(context.question().answer() != null, () -> StateConflict.harmless("problem.question-answered"));
    }

    @Override
    public QuestionContext execute(QuestionContext context, QuestionTextRequest input, InputCheck check) {
        String answer = input.validate(check);
        Instant now = clock.instant();
        table.answer(context.question().id(), currentUser.person(), now, answer);
        auditLog.record(AskDirector.entry(context.item(), CouncilAuditEvents.QUESTION_ANSWERED, context.question())
                .with("text", answer)
                .with(AskDirector.AT, now.toString()));
        return context;
    }

    @Override
    public List<QuestionsOfItem.AskedQuestion> view(QuestionContext context) {
        return questions.of(context.round());
    }
}
