/** Anchor firms as a picture and a table, and for programs. */
@NullMarked
package org.hito.firms.anchor.web;

import org.jspecify.annotations.NullMarked;
