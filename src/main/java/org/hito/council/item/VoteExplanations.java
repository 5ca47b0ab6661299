package org.hito.council.item;

import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.Vote;

/**
 * Lets the module that submits a matter to a council explain the effect of each vote option to the voters, where it
 * differs from the usual one.
 */
public interface VoteExplanations {

    /** Returns the text shown next to each option, in the user's language; empty if the options have their usual meaning. */
    Map<Vote, String> of(UUID item);
}
