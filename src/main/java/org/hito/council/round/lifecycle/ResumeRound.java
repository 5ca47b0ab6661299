package org.hito.council.round.lifecycle;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.SessionLookup;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * The command with which a council's chair resumes an adjourned vote, without waiting for a date that was set. This
 * opens a new voting round.
 */
@CommandRoute(
        name = "resume-round",
        summary = "Resume an adjourned item in a new round",
        page = "/rounds/{id}/resume",
        operation = "round_resume",
        may = "resume",
        notice = "council.round.resumed")
public class ResumeRound implements ButtonCommand<RoundContext, None> {

    private final RoundProcess process;
    private final SessionLookup session;

    ResumeRound(RoundProcess process, SessionLookup session) {
        this.process = process;
        this.session = session;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asChairToday();
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        Permission adjourned =
                context.whileActive().unless(!round.held(), () -> new StateConflict("problem.round-not-adjourned"));
        return adjourned.unless(
                adjourned.isGranted() && session.isOnAgenda(round.item().id()),
                () -> new StateConflict("problem.item-on-agenda"));
    }

    @Override
    public None execute(RoundContext context) {
        if (!process.roundResumed(context.round().item().id())) {
            throw new StateConflict("problem.round-not-adjourned");
        }
        return None.NONE;
    }
}
