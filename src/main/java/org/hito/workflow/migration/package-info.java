/** Moves an initiative's running process instances to the latest models, with catch-up tasks or waivers for skipped steps. */
@NamedInterface("migration")
@NullMarked
package org.hito.workflow.migration;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
