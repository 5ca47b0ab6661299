/** Reads, checks and limits every HTTP request before a controller gets it. */
@NullMarked
package org.hito.platform.servlet;

import org.jspecify.annotations.NullMarked;
