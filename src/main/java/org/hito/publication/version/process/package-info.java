/** The form handler and task scope of the process {@code page-approval}. They contain no business rules. */
@NullMarked
package org.hito.publication.version.process;

import org.jspecify.annotations.NullMarked;
