/** The page of one's own firm, and the same for programs. */
@NullMarked
package org.hito.firms.own.web;

import org.jspecify.annotations.NullMarked;
