/** The way of firms abroad (Q25): where each stands by market, since when, and what of the initiative helped. */
@NamedInterface("abroad")
@NullMarked
package org.hito.firms.abroad;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
