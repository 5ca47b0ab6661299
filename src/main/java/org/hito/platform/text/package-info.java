/** Cleans, shortens and normalises text, for storing, comparing and searching it. */
@NullMarked
package org.hito.platform.text;

import org.jspecify.annotations.NullMarked;
