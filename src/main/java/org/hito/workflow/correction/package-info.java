/** Corrects submitted forms and records: the current answers, the reason for the change, and the differences. */
@NamedInterface("correction")
@NullMarked
package org.hito.workflow.correction;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
