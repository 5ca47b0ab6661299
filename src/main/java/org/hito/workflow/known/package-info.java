/** Prefills forms with answers from earlier forms. The form shows where each comes from, and the user can change it. */
@NamedInterface("known")
@NullMarked
package org.hito.workflow.known;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
