package org.hito.council.round;

import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;

/**
 * The subject of commands on a round: the round, and the current user's relation to it. The methods that begin with {@code as}
 * check the user's role, and those that begin with {@code while} check the state of the round and of its initiative.
 */
public record RoundContext(Round round, RoundStanding reader) {

    /** The user holds a seat that may vote, or stands in for one. */
    public Permission asVoter() {
        return round.seated(reader.person());
    }

    /** The user chairs the body or, at a session, presides over it. */
    Permission asChair() {
        return Permission.granted().unless(!reader.presides(round), () -> new NotAllowed("problem.not-the-chair"));
    }

    /** The user chairs the body today, which is what counts once the round is over. */
    Permission asChairToday() {
        return reader.chairsToday(round);
    }

    /** The initiative, if there is one, is neither on hold nor ended. */
    Permission whileActive() {
        return reader.worked(round, Permission.granted());
    }

    Permission whileOpen() {
        return reader.worked(
                round, Permission.granted().unless(!round.open(), () -> new StateMoved("problem.round-closed")));
    }

    /** The round is open and its deadline has not passed. */
    Permission whileRunning() {
        return reader.worked(round, round.running(reader.now()));
    }

    /** Like {@link #whileRunning}, for a user who may vote. */
    public Permission whileVoting() {
        return reader.worked(round, round.hears(reader.person(), reader.now()));
    }

    /** Like {@link #whileVoting}, but also while the item is adjourned. */
    public Permission whileVotingOrAdjourned() {
        return reader.worked(round, round.prepares(reader.person(), reader.now()));
    }
}
