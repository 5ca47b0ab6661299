/** A person's pending work: process tasks and due dates in one list, with filters and saved views. */
@NamedInterface("inbox")
@NullMarked
package org.hito.workflow.inbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
