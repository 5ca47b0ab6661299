/** Lets a council's officers remind the members whose vote is missing. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.reminder;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
