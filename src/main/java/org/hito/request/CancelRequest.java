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
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.answer.FormEntries;

/**
 * Cancels a request (a run of a chamber-defined process) that is still open, or that ended without a review or a vote.
 * Its steps stay in the history.
 */
@CommandRoute(
        name = "cancel-request",
        summary = "Cancel a request, with reasons",
        page = "/requests/{id}/cancel",
        may = "cancel",
        errors = CommandRoute.Errors.ALL,
        notice = "requests.cancelled")
@Irreversible("confirm.cancel-request")
class CancelRequest implements InputCommand<Request, ReasonRequest, None> {

    private final RequestLifecycle lifecycle;
    private final RequestVotes votes;
    private final Initiatives initiatives;
    private final TeamAccess team;
    private final CurrentUser currentUser;
    private final FormEntries entries;

    CancelRequest(
            RequestLifecycle lifecycle,
            RequestVotes votes,
            Initiatives initiatives,
            TeamAccess team,
            CurrentUser currentUser,
            FormEntries entries) {
        this.lifecycle = lifecycle;
        this.votes = votes;
        this.initiatives = initiatives;
        this.team = team;
        this.currentUser = currentUser;
        this.entries = entries;
    }

    @Override
    public Permission permission(Request request) {
        Initiative initiative = initiatives.get(request.initiative());
        UUID person = currentUser.person();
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
                        () -> new StateConflict("problem.request-decided"))
                .unless(
                        request.status() == RequestStatus.OPEN && votes.isHeld(request),
                        () -> new StateConflict("problem.request-in-session"));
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
        if (!lifecycle.cancel(request, grounds)) {
            throw cancelledAlready();
        }
        return None.NONE;
    }

    private static StateConflict cancelledAlready() {
        return StateConflict.harmless("problem.request-cancelled");
    }
}
