package org.hito.council.question;

import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.council.CouncilAuditEvents;
import org.hito.council.item.Item;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundPermissions;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * The command with which a council member asks an initiative's director a question about a matter under vote. The
 * member must be entitled to vote on it, and the vote must be open or adjourned.
 */
@CommandRoute(
        name = "ask-director",
        summary = "Ask the director of the initiative a question about the item",
        page = "/rounds/{id}/questions",
        operation = "question_ask",
        optionalBody = true,
        may = "ask",
        notice = "council.question.asked")
class AskDirector
        implements InputCommand<RoundContext, QuestionTextRequest, None>,
                ApiView<RoundContext, List<QuestionsOfItem.AskedQuestion>> {

    private final QuestionTable table;
    private final AuditLog auditLog;
    private final QuestionsOfItem questions;

    AskDirector(QuestionTable table, AuditLog auditLog, QuestionsOfItem questions) {
        this.table = table;
        this.auditLog = auditLog;
        this.questions = questions;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asVoter();
    }

    @Override
    public Permission precondition(RoundContext context) {
        return context.whileVotingOrAdjourned()
                .unless(context.round().item().initiative() == null, () -> new StateConflict("problem.nobody-answers"));
    }

    @Override
    public None execute(RoundContext context, QuestionTextRequest input, InputCheck check) {
        String text = input.validate(check);
        RoundPermissions reader = context.reader();
        Item item = context.round().item();
        MemberQuestion question =
                new MemberQuestion(UUID.randomUUID(), item.id(), reader.person(), reader.now(), text, null, null, null);
        table.add(question);
        auditLog.record(entry(item, CouncilAuditEvents.QUESTION_ASKED, question)
                .with("text", text)
                .with(AT, question.askedAt().toString()));
        return None.NONE;
    }

    @Override
    public List<QuestionsOfItem.AskedQuestion> view(RoundContext context) {
        return questions.of(context.round().id());
    }

    /** The audit field for the time of the question or answer. */
    static final String AT = "saidAt";

    static AuditEntry entry(Item item, String event, MemberQuestion question) {
        UUID initiative = item.initiative();
        return AuditEntry.of(AuditStream.initiativeOrBody(initiative, item.body()), event)
                .with("item", item.id().toString())
                .with("title", item.title())
                .with("question", question.id().toString());
    }
}
