/**
 * Consultations of advisory councils. Each member gives a personal opinion by a deadline, never a veto. The caller
 * supplies the text, the documents and the deadline. Advisers have no substitutes.
 */
@NullMarked
@NamedInterface("advisory")
package org.hito.council.advisory;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
