package org.hito.council.round;

import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * The reason given with a ballot that was not a plain approval, for the team that has to respond.
 *
 * @param institution of the seat; in a secret vote, an anonymous label
 * @param vote null in a secret vote
 */
public record Remark(String institution, @Nullable Vote vote, String grounds) {}
