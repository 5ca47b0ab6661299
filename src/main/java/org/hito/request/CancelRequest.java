package org.hito.request;

import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormEntries;

/** Ends an open request, or annuls one that ended without a review or a vote. Its steps stay in the history. */
@CommandRoute(
        name = "cancel-request",
        summary = "Cancel a request, with reasons",
        page = "/requests/{id}/cancel",
        may = "cancel",
        errors = CommandRoute.Errors.ALL,
        notice = "requests.cancelled")
@Irreversible("confirm.cancel-request")
public class CancelRequest implements InputCommand<Request, ReasonRequest, None> {

    private final RequestLife life;
    private final RequestVotes votes;
    private final Initiatives initiatives;
    private final TeamAccess team;
    private final CurrentActor actor;
    private final FormEntries entries;

    CancelRequest(
            RequestLife life,
            RequestVotes votes,
            Initiatives initiatives,
            TeamAccess team,
            CurrentActor actor,
            FormEntries entries) {
        this.life = life;
        this.votes = votes;
        this.initiatives = initiatives;
        this.team = team;
        this.actor = actor;
        this.entries = entries;
    }

    @Override
    public Permission permission(Request request) {
        Initiative initiative = initiatives.get(request.initiative());
        UUID person = actor.person();
        return Permission.granted()
                .unless(
                        !person.equals(request.requester())
                                && !initiative.directors().contains(person),
                        () -> new NotAllowed("problem.request-cancellers"))
                .and(team.memberPermission(initiative));
    }

    @Override
    public Permission precondition(Request request) {
        return Permission.granted()
                .unless(request.status() == RequestStatus.CANCELLED, CancelRequest::cancelledAlready)
                .unless(
                        request.status() == RequestStatus.ENDED && wasDecidedByOthers(request),
                        () -> new StateMoved("problem.request-decided"))
                .unless(
                        request.status() == RequestStatus.OPEN && votes.isHeld(request),
                        () -> new StateMoved("problem.request-in-session"));
    }

    private boolean wasDecidedByOthers(Request request) {
        return votes.hasDecided(request)
                || entries.about(request.id().toString()).stream()
                        .anyMatch(it -> !it.author().equals(request.requester()));
    }

    @Override
    public None execute(Request request, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        votes.withdraw(request, grounds);
        if (!life.cancel(request, grounds)) {
            throw cancelledAlready();
        }
        return None.NONE;
    }

    private static StateMoved cancelledAlready() {
        return StateMoved.slip("problem.request-cancelled");
    }
}
