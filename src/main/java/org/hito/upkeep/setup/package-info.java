/** Warns administrators about mistakes and gaps in the settings of the installation. */
@NullMarked
package org.hito.upkeep.setup;

import org.jspecify.annotations.NullMarked;
