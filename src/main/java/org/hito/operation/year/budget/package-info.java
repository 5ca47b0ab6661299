/** Compares a plan's approved costs with its current costs and its expenses. */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year.budget;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
