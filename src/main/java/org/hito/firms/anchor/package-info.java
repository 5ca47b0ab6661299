/** Anchor firms: which others each one pulls, in what and how much (Q34). */
@NamedInterface("anchor")
@NullMarked
package org.hito.firms.anchor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
