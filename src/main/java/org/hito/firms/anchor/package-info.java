/** Anchor firms: which firms each one helps to grow, how and by how much (Q34). */
@NamedInterface("anchor")
@NullMarked
package org.hito.firms.anchor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
