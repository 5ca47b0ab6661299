/** The steps that a model has for an initiative, and their drafts before the engine opens them as tasks. */
@NamedInterface("step")
@NullMarked
package org.hito.workflow.step;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
