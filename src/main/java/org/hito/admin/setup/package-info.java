/** Warns administrators about mistakes and gaps in the settings of the installation. */
@NullMarked
package org.hito.admin.setup;

import org.jspecify.annotations.NullMarked;
