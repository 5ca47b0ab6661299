/** Proposing a project: its idea, kind, target firms and expected results. */
@NamedInterface("proposal")
@NullMarked
package org.hito.project.proposal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
