/** What firms need or are held back by (Q35), and with what an initiative answers it. */
@NamedInterface("need")
@NullMarked
package org.hito.firms.need;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
