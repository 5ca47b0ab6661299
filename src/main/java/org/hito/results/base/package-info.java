/** The business base: all firms of a cluster, counted from the mercantile register. */
@NamedInterface("base")
@NullMarked
package org.hito.results.base;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
