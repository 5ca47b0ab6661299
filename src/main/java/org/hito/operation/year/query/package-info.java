/** Reads a year and its approved plan for pages, commands and other modules. */
@NamedInterface("year")
@NullMarked
package org.hito.operation.year.query;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
