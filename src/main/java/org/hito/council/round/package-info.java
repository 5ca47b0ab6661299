/**
 * Voting rounds. A round is one numbered vote on a matter, with a frozen voter roll, rule and text, its ballots and its
 * result. This package holds the aggregate, its storage and its access rule, and owns the process model {@code council-
 * approval}. The subpackages hold the commands, by subject.
 */
@NamedInterface("round")
@NullMarked
package org.hito.council.round;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
