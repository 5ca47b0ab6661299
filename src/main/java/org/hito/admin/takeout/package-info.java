/** Everything that a community has, in open formats, to go on with elsewhere. */
@NullMarked
package org.hito.admin.takeout;

import org.jspecify.annotations.NullMarked;
