/** Exports all of a community's data in open formats, for use in another system. */
@NullMarked
package org.hito.admin.takeout;

import org.jspecify.annotations.NullMarked;
