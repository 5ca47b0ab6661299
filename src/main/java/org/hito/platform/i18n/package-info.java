/** Chooses the user's language, and writes messages, amounts and dates in it. */
@NullMarked
package org.hito.platform.i18n;

import org.jspecify.annotations.NullMarked;
