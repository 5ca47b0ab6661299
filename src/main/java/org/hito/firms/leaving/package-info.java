/** Which firms are likely to leave an initiative, and why: told in words, so that somebody can do something about it. */
@NullMarked
package org.hito.firms.leaving;

import org.jspecify.annotations.NullMarked;
