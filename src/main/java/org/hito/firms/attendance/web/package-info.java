/** The pages and the API of attendance imports. */
@NullMarked
package org.hito.firms.attendance.web;

import org.jspecify.annotations.NullMarked;
