package org.hito.council.round;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a secret ballot said, without its seat or vote.
 *
 * @param grounds null if the ballot only named steps
 * @param steps the steps of a returned milestone that it named
 */
public record SecretRemark(@Nullable String grounds, List<String> steps) {}
