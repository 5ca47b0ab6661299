/** The next steps of an initiative and who can do them, including open items that have no task. */
@NullMarked
package org.hito.dashboard.next;

import org.jspecify.annotations.NullMarked;
