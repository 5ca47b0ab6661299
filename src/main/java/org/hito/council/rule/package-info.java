/** Voting rules: quorum, majorities and ballot counting as pure arithmetic, with a text explanation of every result. */
@NamedInterface("rule")
@NullMarked
package org.hito.council.rule;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
