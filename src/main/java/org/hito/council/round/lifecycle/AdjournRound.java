package org.hito.council.round.lifecycle;

import java.time.LocalDate;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.ReasonAndDateRequest;
import org.hito.council.item.Item;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundWriter;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The command with which a council's chair adjourns an open vote, either until a given date or until the chair resumes
 * it.
 */
@CommandRoute(
        name = "adjourn-round",
        summary = "Adjourn an open round, until a date or until it is resumed",
        page = "/rounds/{id}/adjourn",
        operation = "round_adjourn",
        optionalBody = true,
        may = "adjourn",
        notice = "council.round.adjourned")
public class AdjournRound implements InputCommand<RoundContext, ReasonAndDateRequest, None> {

    private final RoundWriter writer;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;

    AdjournRound(
            RoundWriter writer, RoundProcess process, CouncilAuditWriter auditLog, ApplicationEventPublisher events) {
        this.writer = writer;
        this.process = process;
        this.auditLog = auditLog;
        this.events = events;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asChair();
    }

    @Override
    public Permission precondition(RoundContext context) {
        return context.whileOpen()
                .unless(context.round().isOver(context.reader().now()), () -> new StateConflict("problem.round-over"));
    }

    @Override
    public None execute(RoundContext context, ReasonAndDateRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        LocalDate until = check.optionalDay("until", input.until());
        check.validate();
        Round round = context.round();
        round.adjourn(grounds, until, context.reader().now());
        writer.end(round);
        auditLog.adjourned(round, null);
        Item item = round.item();
        events.publishEvent(new RoundAdjourned(round.id(), item.id(), item.initiative(), item.phase(), until));
        process.roundClosed(item.id());
        return None.NONE;
    }
}
