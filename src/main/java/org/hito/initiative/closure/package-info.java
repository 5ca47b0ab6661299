/** What is open when an initiative is closed or annulled, and what became of it. */
@NamedInterface("closure")
@NullMarked
package org.hito.initiative.closure;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
