/**
 * Records anchor firms, which are large firms that help smaller ones grow: which firms each one helps, how and by how
 * much.
 */
@NamedInterface("anchor")
@NullMarked
package org.hito.firms.anchor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
