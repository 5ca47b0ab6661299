/** Turns an error into a page or an RFC 9457 document, keeps the form that caused it, and logs rejected requests. */
@NullMarked
package org.hito.platform.problem.web;

import org.jspecify.annotations.NullMarked;
