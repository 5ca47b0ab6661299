/** Matters put to a body: their kind, text, documents and interested parties, independent of any vote. */
@NamedInterface("item")
@NullMarked
package org.hito.council.item;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
