/**
 * Voting rounds. A round is one numbered vote on a matter, with a frozen voter roll, rule and text, its ballots and its
 * result. Owns the process model {@code council-approval}.
 */
@NamedInterface("round")
@NullMarked
package org.hito.council.round;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
