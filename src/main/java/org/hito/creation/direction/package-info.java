/** Changes to an initiative's team and director: naming a successor, or an acting director until a given day. */
@NullMarked
package org.hito.creation.direction;

import org.jspecify.annotations.NullMarked;
