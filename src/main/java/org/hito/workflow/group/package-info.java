/** How administrators manage the chamber's groups. */
@NullMarked
package org.hito.workflow.group;

import org.jspecify.annotations.NullMarked;
