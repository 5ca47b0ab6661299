/** The drill as a page and for programs. */
@NullMarked
package org.hito.dashboard.drill.web;

import org.jspecify.annotations.NullMarked;
