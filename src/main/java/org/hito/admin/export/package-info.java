/** Exports all of a community's data in open formats, for use in another system. */
@NullMarked
package org.hito.admin.export;

import org.jspecify.annotations.NullMarked;
