/**
 * Occasions on which firms meet others to do business, and who comes, meets whom and was there. It owns the model
 * {@code encounter}.
 */
@NamedInterface("encounter")
@NullMarked
package org.hito.firms.encounter;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
