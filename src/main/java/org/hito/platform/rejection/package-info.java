/** Answers a rejected or failed request with a page or an RFC 9457 document, keeps the form that caused it, and logs rejected requests. */
@NullMarked
package org.hito.platform.rejection;

import org.jspecify.annotations.NullMarked;
