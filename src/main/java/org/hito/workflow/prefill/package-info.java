/** Prefills forms with answers from earlier forms. The form shows where each comes from, and the user can change it. */
@NamedInterface("prefill")
@NullMarked
package org.hito.workflow.prefill;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
