/** What comes of encounters: contacts agreed, what firms sold, asked about again for a year, and the results in sum. */
@NamedInterface("deal")
@NullMarked
package org.hito.firms.deal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
