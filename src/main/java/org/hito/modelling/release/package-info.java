/** Releases of a chamber's models and forms: their storage, upload, check and activation. */
@NullMarked
package org.hito.modelling.release;

import org.jspecify.annotations.NullMarked;
