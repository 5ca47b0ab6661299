package org.hito.council.rule;

/**
 * How a vote is called: in a session or in writing, and as a first or second call.
 *
 * @param inSession at a session, where presence counts; otherwise a written vote
 * @param second the previous call lapsed without a quorum
 */
public record VoteCall(boolean inSession, boolean second) {

    public static final VoteCall WRITTEN = new VoteCall(false, false);
}
