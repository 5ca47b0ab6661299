/** The header and menu of an initiative's pages, to which other modules add their own. */
@NamedInterface("page")
@NullMarked
package org.hito.initiative.page;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
