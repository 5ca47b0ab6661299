/** Renders a template as a tagged, archival PDF. */
@NullMarked
package org.hito.platform.print.pdf;

import org.jspecify.annotations.NullMarked;
