package org.hito.council.round;

import java.util.List;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * The reason that a council member gave with a ballot other than a plain approval. It is passed to the initiative's
 * team, which has to respond.
 *
 * @param institution of the seat; in a secret vote, an anonymous label
 * @param vote null in a secret vote
 * @param steps form ids of the milestone's steps that it names
 */
public record Remark(String institution, @Nullable Vote vote, String grounds, List<String> steps) {}
