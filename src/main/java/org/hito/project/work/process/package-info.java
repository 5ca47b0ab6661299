/** The form handlers for the work in a project's stages. They contain no business rules. */
@NullMarked
package org.hito.project.work.process;

import org.jspecify.annotations.NullMarked;
