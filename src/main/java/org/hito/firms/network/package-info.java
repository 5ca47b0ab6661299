/** Networks: firms that pursue one purpose together, by rules of their own (Q36). */
@NamedInterface("network")
@NullMarked
package org.hito.firms.network;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
