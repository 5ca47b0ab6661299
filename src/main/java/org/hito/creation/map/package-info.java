/**
 * The cluster map: its components in three zones, and the connections between them. One layout serves every page, file
 * and document that shows it.
 */
@NamedInterface("map")
@NullMarked
package org.hito.creation.map;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
