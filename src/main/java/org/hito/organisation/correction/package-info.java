/** Corrects and annuls organisations that were entered by mistake. */
@NamedInterface("correction")
@NullMarked
package org.hito.organisation.correction;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
