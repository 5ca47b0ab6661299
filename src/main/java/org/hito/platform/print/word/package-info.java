/** Writes a {@link org.hito.platform.print.PrintDocument} as a Word file. The styles are in {@code resources/word}. */
@NullMarked
package org.hito.platform.print.word;

import org.jspecify.annotations.NullMarked;
