package org.hito.council.round;

import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;

/**
 * The data that a command on a council vote works with: the voting round and the current user's permissions for it.
 * Methods named {@code as...} check the user's role. Methods named {@code while...} check the state of the round and of
 * its initiative.
 */
public record RoundContext(Round round, RoundPermissions reader) {

    /** Requires the user to be the holder or substitute of a seat that may vote. */
    public Permission asVoter() {
        return round.rights().seatPermission(reader.person());
    }

    /** The user chairs the body or, at a session, presides over it. */
    public Permission asChair() {
        return Permission.granted().unless(!reader.presides(round), () -> new NotAllowed("problem.not-the-chair"));
    }

    /** The user chairs the body today, which is what counts once the round is over. */
    public Permission asChairToday() {
        return reader.chairsToday(round);
    }

    /** The initiative, if there is one, is neither on hold nor ended. */
    public Permission whileActive() {
        return reader.whileInitiativeActive(round, Permission.granted());
    }

    public Permission whileOpen() {
        return reader.whileInitiativeActive(
                round, Permission.granted().unless(!round.open(), () -> new StateConflict("problem.round-closed")));
    }

    /** The round is open and its deadline has not passed. */
    public Permission whileRunning() {
        return reader.whileInitiativeActive(round, round.rights().runningPermission(reader.now()));
    }

    /** Like {@link #whileRunning}, for a user who may vote. */
    public Permission whileVoting() {
        return reader.whileInitiativeActive(round, round.rights().actingPermission(reader.person(), reader.now()));
    }

    /** Like {@link #whileVoting}, but also while the item is adjourned. */
    public Permission whileVotingOrAdjourned() {
        return reader.whileInitiativeActive(round, round.rights().preparePermission(reader.person(), reader.now()));
    }
}
