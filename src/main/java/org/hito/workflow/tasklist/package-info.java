/** A person's pending work: process tasks and due dates in one list, with filters and saved views. */
@NamedInterface("tasklist")
@NullMarked
package org.hito.workflow.tasklist;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
