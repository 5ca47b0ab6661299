/** Helpers shared by the project form handlers: finding a task's project, and converting form data to text values. */
@NullMarked
package org.hito.project.register.process;

import org.jspecify.annotations.NullMarked;
