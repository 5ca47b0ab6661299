/** The help pages. */
@NullMarked
package org.hito.dashboard.help.web;

import org.jspecify.annotations.NullMarked;
