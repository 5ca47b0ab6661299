/** Corrects and annuls organisations that were entered by mistake. */
@NamedInterface("mistake")
@NullMarked
package org.hito.organisation.mistake;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
