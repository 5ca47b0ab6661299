/** The way out, as a page and as a call. */
@NullMarked
package org.hito.admin.takeout.web;

import org.jspecify.annotations.NullMarked;
