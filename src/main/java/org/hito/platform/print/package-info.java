/** Describes a document once, so that it can be shown as a page and written as a PDF or a Word file. */
@NullMarked
package org.hito.platform.print;

import org.jspecify.annotations.NullMarked;
