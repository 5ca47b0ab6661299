/**
 * Dossiers: the answers entered in each phase, with their display, charts and corrections. They are frozen at each
 * submission.
 */
@NamedInterface("dossier")
@NullMarked
package org.hito.creation.dossier;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
