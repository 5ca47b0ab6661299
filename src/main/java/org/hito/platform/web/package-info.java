/** Reads, checks and limits every HTTP request before a controller gets it. */
@NullMarked
package org.hito.platform.web;

import org.jspecify.annotations.NullMarked;
