package org.hito.council.condition;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonAndDateRequest;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.RoundList;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.round.matter.OpenItem;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DuplicateKeyException;

/**
 * Asks a council to waive a condition of its approval or, if the input has a date, to extend it. The council votes on
 * the request in writing or at a session. The person who has to meet the condition counts as the submitter, and so does
 * not vote on it.
 */
@Order(3)
@CommandRoute(
        name = "ask-body-about-condition",
        summary = "Ask the body to waive or extend a condition",
        page = "/conditions/{id}/ask",
        operation = "condition_ask",
        optionalBody = true,
        may = "ask",
        notice = "council.condition.asked")
public class ProposeConditionMotion implements InputCommand<ConditionContext, ReasonAndDateRequest, None> {

    private final ConditionMotions motions;
    private final ConditionAuditWriter auditLog;
    private final OpenItem openItem;
    private final AgendaVoteTransfers voteTransfers;
    private final RoundList rounds;
    private final ConditionDates dates;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    ProposeConditionMotion(
            ConditionMotions motions,
            ConditionAuditWriter auditLog,
            OpenItem openItem,
            AgendaVoteTransfers voteTransfers,
            RoundList rounds,
            ConditionDates dates,
            DateFormatter dateFormatter,
            MessageSource texts) {
        this.motions = motions;
        this.auditLog = auditLog;
        this.openItem = openItem;
        this.voteTransfers = voteTransfers;
        this.rounds = rounds;
        this.dates = dates;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    @Override
    public Permission permission(ConditionContext context) {
        return context.standing().asParty(context.condition());
    }

    @Override
    public Permission precondition(ConditionContext context) {
        TrackedCondition condition = context.condition();
        return context.standing()
                .whilePending(condition)
                .unless(condition.motion() != null, () -> StateConflict.harmless("problem.condition-before-body"));
    }

    @Override
    public None execute(ConditionContext context, ReasonAndDateRequest input, InputCheck check) {
        LocalDate until = check.optionalDay("until", input.until());
        String grounds = check.grounds(input.grounds());
        check.validate();
        TrackedCondition condition = context.condition();
        if (until != null && !dates.extendsDeadline(condition, until)) {
            throw StateConflict.harmless("problem.not-an-extension");
        }
        UUID item = openItem.execute(question(condition, until, grounds));
        try {
            motions.add(item, condition.id(), until, grounds);
        } catch (DuplicateKeyException already) {
            throw StateConflict.harmless("problem.condition-before-body");
        }
        auditLog.motionRequested(condition, item, until, grounds);
        voteTransfers.toWrittenVote(List.of(item));
        return None.NONE;
    }

    private Question question(TrackedCondition condition, @Nullable LocalDate until, String grounds) {
        Item approved = rounds.last(condition.item()).orElseThrow().item();
        String late = condition.lapsed() == null ? "" : ".lapsed";
        return new Question(
                condition.body(),
                MatterType.CONDITION,
                condition.initiative(),
                condition.id(),
                1,
                say(until == null ? "waiver" : "time", condition.title()),
                say(
                        (until == null ? "waiver.text" : "time.text") + late,
                        condition.text(),
                        dateFormatter.day(condition.due()),
                        until == null ? "" : dateFormatter.day(until),
                        grounds),
                List.of(),
                approved.parties(),
                condition.owner());
    }

    private String say(String key, Object... args) {
        return texts.getMessage("council.condition.motion." + key, args, LocaleContextHolder.getLocale());
    }
}
